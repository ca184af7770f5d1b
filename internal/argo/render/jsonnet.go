package render

import (
	"io/fs"
	"path"
	"regexp"
)

// jsonnetImport matches an import. Jsonnet allows only a literal there.
var jsonnetImport = regexp.MustCompile(`\bimport(?:str|bin)?\s*@?["']([^"'\n]+)["']`)

// loadJsonnet reads the files that a Jsonnet file imports. It evaluates nothing.
func (s *loading) loadJsonnet(first File) {
	s.fail(Unsupported("Jsonnet is not supported"))
	libraries := append([]string{s.checkout.Dir}, s.options.Directory.Jsonnet.Libs...)
	seen := map[string]bool{first.Name: true}
	for queue := []File{first}; len(queue) > 0; queue = queue[1:] {
		file := queue[0]
		s.Declares = max(s.Declares, wordsOf(file.Text).likelihood())
		for _, match := range jsonnetImport.FindAllSubmatch(file.Text, -1) {
			for _, dir := range append([]string{path.Dir(file.Name)}, libraries...) {
				name := path.Join(".", dir, string(match[1]))
				if seen[name] || !s.has(name) {
					continue
				}
				seen[name] = true
				text, err := fs.ReadFile(s.checkout.Files, name)
				s.fail(err)
				queue = append(queue, File{name, text})
			}
		}
	}
	s.ReadsAnything = s.Declares == Likely
}
