package bootstrap

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// With a custom root CA, every certificate depends on two objects that must exist before Argo CD does: an
// ExternalSecret that combines certificate and key in a Secret, and the ClusterIssuer that reads this Secret. See
// apl-core's cert-manager-artifacts.
const (
	customCA     = "custom-ca"
	certManager  = "cert-manager"
	customRootCA = "customRootCA"
)

// customCA adds the objects of the custom root CA to the plan, if the settings define one.
func (p *Plan) customCA(ctx context.Context) error {
	setting, err := p.customRootCA()
	if err != nil || setting.pem == "" {
		return err
	}
	if problem := checkCertificates(setting.pem); problem != "" {
		p.add(finding.Finding{Rule: RuleCustomCA, Severity: finding.Error, File: setting.file, Path: setting.path.String(),
			Message: "the custom root CA " + problem, Next: "use only PEM certificates; the ExternalSecret provides the key"})
		return nil
	}
	for _, built := range []map[string]any{customCASecret(setting.pem), customCAIssuer()} {
		o, err := p.fromRepo(built, setting.file)
		if err != nil {
			return err
		}
		if err := p.compare(ctx, &o); err != nil {
			return err
		}
		p.Objects = append(p.Objects, o)
	}
	return nil
}

type setting struct {
	file string
	path values.Path
	pem  string
}

// customRootCA reads the CA from env/settings/apps.yaml. If it is not set there, it reads env/apps/cert-manager.yaml.
func (p *Plan) customRootCA() (setting, error) {
	app := values.Path{}.Key("apps").Key(certManager)
	for _, s := range []setting{
		{file: layout.AppsFile, path: app.Key(customRootCA)},
		{file: layout.AppsDir + "/" + certManager + ".yaml", path: values.Path{}.Key("spec").Key(customRootCA)},
	} {
		data, found, err := p.in.Repo.HeadFile(s.file)
		if err != nil {
			return setting{}, fmt.Errorf("read %s in HEAD: %w", s.file, err)
		}
		if !found {
			continue
		}
		tree, err := values.DecodeObject(s.file, data)
		if err != nil {
			return setting{}, err
		}
		value, _ := values.Lookup(tree, s.path)
		text, isText := value.(string)
		if value != nil && !isText {
			p.add(finding.Finding{Rule: RuleCustomCA, Severity: finding.Error, File: s.file, Path: s.path.String(),
				Message: "the custom root CA is not a string", Next: "use only PEM certificates"})
			return setting{}, nil
		}
		if s.pem = text; strings.TrimSpace(text) != "" {
			return s, nil
		}
	}
	return setting{}, nil
}

// checkCertificates returns "" if text holds only PEM certificates, and otherwise describes the problem without quoting
// the text. It also rejects anything that pem.Decode would skip, such as text before a block or a malformed block,
// because it could be a private key.
func checkCertificates(text string) string {
	const begin = "-----BEGIN "
	rest := strings.TrimSpace(text)
	if !strings.Contains(rest, begin) {
		return "is not a PEM certificate"
	}
	for rest != "" { // one block per iteration
		switch {
		case !strings.HasPrefix(rest, begin):
			return "contains data other than certificates"
		case !strings.HasPrefix(rest, begin+"CERTIFICATE-----"):
			return "contains a PEM block that is not a certificate"
		}
		block, after := pem.Decode([]byte(rest))
		taken := rest[:len(rest)-len(after)]
		if block == nil || len(block.Headers) > 0 || strings.Count(taken, begin) > 1 {
			return "contains an invalid certificate"
		}
		if _, err := x509.ParseCertificate(block.Bytes); err != nil {
			return "contains an invalid certificate"
		}
		rest = strings.TrimSpace(string(after))
	}
	return ""
}

// compare sets the action for an object other than an Application by comparing it with the live object.
func (p *Plan) compare(ctx context.Context, o *Object) error {
	live, err := p.in.Cluster.Live(ctx, o.want)
	switch {
	case errors.Is(err, cluster.ErrNotFound):
		o.Action, o.Reason = Create, "not found"
	case errors.Is(err, cluster.ErrUnserved):
		o.Action, o.Reason = Create, "kind not installed"
		p.add(finding.Finding{Rule: RuleMissing, Severity: finding.Error, App: o.Name, File: o.From,
			Message: fmt.Sprintf("the custom root CA needs %s (%v), which is not installed", o.Kind, o.want["apiVersion"]),
			Next:    "install external-secrets and cert-manager first"})
	case err != nil:
		return fmt.Errorf("read %s %s: %w", o.Kind, o.Name, err)
	default:
		if o.Changes = differences(o.want, live); len(o.Changes) > 0 {
			o.Action, o.Reason = Change, "differs: "+strings.Join(o.Changes, ", ")
			return nil
		}
		o.Action, o.Reason = Unchanged, "up to date"
	}
	return nil
}
