package render_test

import (
	"maps"
	"testing"
)

func TestValueFilePatterns(t *testing.T) {
	for name, c := range map[string]struct {
		options string
		files   files
		want    string
	}{
		"the last name wins":         {"valueFiles: ['env/*.yaml']", nil, "web=string:z."},
		"a subfolder comes last":     {"valueFiles: ['env/**/*.yaml']", nil, "web=string:sub."},
		"from the root":              {"valueFiles: ['/w?b/env/[a-b].yaml']", nil, "web=string:a."},
		"a variable":                 {"valueFiles: ['/$ARGOCD_APP_NAME/env/a*']", nil, "web=string:a."},
		"a named file stays before":  {"valueFiles: [env/z.yaml, 'env/*.yaml']", nil, "web=string:a."},
		"a named file stays after":   {"valueFiles: ['env/*.yaml', env/a.yaml]", nil, "web=string:a."},
		"the first match stays":      {"valueFiles: ['env/z*', 'env/*.yaml']", nil, "web=string:a."},
		"no match":                   {"valueFiles: ['gone/*']", nil, "fails: a value file that matches web/gone/* does not exist"},
		"no match that is optional":  {"valueFiles: ['gone/*'], ignoreMissingValueFiles: true", nil, "web=string:default."},
		"a match that is a folder":   {"valueFiles: ['env/*']", nil, "fails: "},
		"a link to nothing":          {"valueFiles: ['env/*.yaml'], ignoreMissingValueFiles: true", files{"web/env/b.yaml": "-> gone"}, "fails: "},
		"an invalid pattern":         {"valueFiles: ['env/[']", nil, "fails: cannot expand the pattern web/env/[ in helm.valueFiles"},
		"a pattern outside the repo": {"valueFiles: ['../../*']", nil, "fails: the pattern ../* of helm.valueFiles leads out"},
		"a file with such a name":    {"valueFiles: ['[a].yaml']", files{"web/[a].yaml": "v: a"}, "unsupported: the value file web/[a].yaml has glob characters"},
	} {
		t.Run(name, func(t *testing.T) {
			all := files{"web/env/a.yaml": "v: a", "web/env/z.yaml": "v: z", "web/env/sub/b.yaml": "v: sub"}
			maps.Copy(all, c.files)
			check(t, app{source: "helm: {" + c.options + "}", files: withChart(all)}, c.want)
		})
	}
}

func TestFileParameters(t *testing.T) {
	const one = "fileParameters: [{name: v, path: f}]"
	for name, c := range map[string]struct{ options, text, want string }{
		"a number is a string":      {one, "1", "web=string:1."},
		"null is a string":          {one, "null", "web=string:null."},
		"an empty file":             {one, "", "web=string:."},
		"the syntax of --set":       {one, "{a,b}\\,c=$d\n\\", "web=string:{a,b}\\,c=$d\n\\."},
		"it wins over a parameter":  {one + ", parameters: [{name: v, value: p, forceString: true}]", "f", "web=string:f."},
		"a parameter stays integer": {"fileParameters: [{name: w, path: f}], parameters: [{name: v, value: '7'}]", "f", "web=int64:7."},
		"an item of a list":         {"fileParameters: [{name: 'v[1]', path: f}], valuesObject: {v: [a, b, c]}", "f", "web=[]interface {}:[a f c]."},
		"the last of a name wins":   {"fileParameters: [{name: v, path: gone}, {name: v, path: /$ARGOCD_APP_NAME/f}]", "f", "web=string:f."},
		"names that overlap":        {"fileParameters: [{name: v, path: f}, {name: v.a, path: f}]", "f", "unsupported: some of helm.parameters"},
		"a missing file":            {"fileParameters: [{name: v, path: gone}], ignoreMissingValueFiles: true", "", "fails: the file web/gone of"},
		"a file outside the repo":   {"fileParameters: [{name: v, path: ../../f}]", "", "fails: the path ../../f of"},
		"a URL":                     {"fileParameters: [{name: v, path: 'https://example.test/f'}]", "", "unsupported: a path in"},
		"a binary file":             {one, "\xff", "unsupported: the file web/f of"},
	} {
		t.Run(name, func(t *testing.T) {
			all := withChart(files{"web/f": c.text})
			all["web/values.yaml"] = ""
			all["web/templates/a.yaml"] = `{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {v: {{ printf "%T:%v" .Values.v .Values.v | quote }}}}`
			check(t, app{source: "helm: {" + c.options + "}", files: all}, c.want)
		})
	}
}

func TestPatternsAndFileParametersTakeARef(t *testing.T) {
	for options, want := range map[string]string{
		"valueFiles: ['$own/*.yaml']":                    "web=string:a.",
		"fileParameters: [{name: v, path: $own/a.yaml}]": "web=string:v: a.",
	} {
		spec := "sources: [{repoURL: u, path: web, helm: {" + options + "}}, {repoURL: u, ref: own}]"
		check(t, app{spec: spec, files: withChart(files{"a.yaml": "v: a"})}, want)
	}
}
