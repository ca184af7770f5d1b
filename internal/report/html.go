package report

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"html/template"
	"math"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

//go:embed page.html
var page string

//go:embed page.js
var script string

// HTML returns the report as one file. Its content security policy blocks all loads, and allows only its own script.
func HTML(r *Report) (string, error) {
	source := strings.ReplaceAll(script, "\r", "") // git may add CRs, which browsers drop before hashing
	digest := sha256.Sum256([]byte(source))
	t, err := template.New("page").Funcs(template.FuncMap{
		"text":   finding.Visible,
		"tone":   tone,
		"diff":   diffTone,
		"causes": func(g Group) []cause { return causes(g.Findings, math.MaxInt) },
		"lines":  adviceLines,
		"script": func() template.JS { return template.JS(source) },
		"digest": func() string { return base64.StdEncoding.EncodeToString(digest[:]) },
	}).Parse(page)
	if err != nil {
		return "", err
	}
	var out strings.Builder
	err = t.Execute(&out, r)
	return out.String(), err
}
