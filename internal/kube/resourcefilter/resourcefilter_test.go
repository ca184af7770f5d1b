package resourcefilter

import (
	"slices"
	"testing"
)

func TestExcludes(t *testing.T) {
	const local = "https://kubernetes.default.svc"
	settings := func(key, rules string) string {
		return "kind: Secret\n---\nconfigs:\n  cm:\n    resource." + key + ": |\n      # Ours\n      " + rules + "\n"
	}
	for name, c := range map[string]struct {
		file, server string
		want         []bool
	}{
		"the kind is excluded":           {settings("exclusions", "- {apiGroups: [velero.io], kinds: [Backup]}"), local, []bool{true}},
		"by a pattern":                   {settings("exclusions", "- {apiGroups: ['*.io'], kinds: ['*'], clusters: ['*']}"), "", []bool{true}},
		"another kind is":                {settings("exclusions", "- {apiGroups: [velero.io], kinds: [Restore]}"), local, []bool{false}},
		"only on another cluster":        {settings("exclusions", "- {kinds: [Backup], clusters: ['https://edge*']}"), local, []bool{false}},
		"only other kinds are included":  {settings("inclusions", "- {apiGroups: ['']}"), local, []bool{true}},
		"the kind is included":           {settings("inclusions", "- {apiGroups: [velero.io]}"), local, []bool{false}},
		"perhaps, on an unknown cluster": {settings("inclusions", "[{kinds: [Pod]}, {kinds: [Backup], clusters: ['https://edge']}]"), "", []bool{false}},
		"an empty setting excludes none": {"data: {resource.exclusions: ''}", local, []bool{false}},
		"a template is no setting":       {settings("exclusions", "{{ .Values.excluded }}"), local, nil},
		"nor is a mention in a comment":  {"# resource.exclusions\ndata: {}", local, nil},
	} {
		var got []bool
		for _, f := range find([]byte(c.file)) {
			got = append(got, f.Excludes("velero.io", "Backup", c.server))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
