package secret

import (
	"encoding/base64"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// isDockerKey reports whether key names a whole Docker config, as .dockerconfigjson does.
func isDockerKey(key string) bool {
	key = strings.TrimPrefix(key, ".")
	return startsWithAny(key, "dD") && isOneOf(strings.ToLower(key), "dockerconfigjson", "dockercfg", "dockerconfig")
}

// auths records a hit for each credential in v, the "auths" map of a Docker config. It returns false if v is not a map.
func (w *walker) auths(v any) (ok bool) {
	hosts, ok := v.(map[string]any)
	for host, entry := range hosts {
		fields, _ := entry.(map[string]any)
		w.key(host)
		for _, field := range []string{"auth", "password", "identitytoken", "registrytoken"} {
			s, _ := fields[field].(string)
			w.push(values.Step{Key: field})
			decoded, err := base64.StdEncoding.DecodeString(strings.TrimSpace(s))
			if _, pass, ok := strings.Cut(string(decoded), ":"); ok && err == nil && field == "auth" {
				s = pass
			}
			w.report(RuleDockerConfig, classify(s))
			w.pop()
		}
		w.pop()
	}
	return ok
}

// dockerConfig scans a Docker config given as text, base64 or a map. If it returns false, the caller must scan v.
func (w *walker) dockerConfig(v any) (ok bool) {
	if hosts, isMap := v.(map[string]any); isMap {
		return hosts["auths"] == nil && w.auths(hosts) // the old format has hosts at the top level
	}
	s, isString := v.(string)
	if !isString || classify(s) != literal {
		return isString
	}
	if decoded, ok := decodeBase64(s); ok {
		s = decoded
	}
	trees, _, err := parseDocuments(s)
	if err != nil || len(s) > maxDocument || len(trees) != 1 || !isContainer(trees[0]) {
		w.report(RuleDockerConfig, literal) // unparsable, but may still hold credentials
		return true
	}
	inner := w.embeddedWalker()
	if m, isMap := trees[0].(map[string]any); !isMap || m["auths"] != nil || !inner.auths(m) {
		inner.entry(RuleNamedKey, plain, trees[0], nil, 0)
	}
	w.hits = append(w.hits, inner.hits...)
	return true
}
