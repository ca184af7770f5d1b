package collect

import "strings"

// maxPerson limits the length of a user name.
const maxPerson = 100

// Person sanitises a user name for a commit message or a table. Kubernetes allows any name, and without the webhook
// anyone can forge the submitter annotation. A line break would add lines to the message, and brackets or "#" can
// trigger commands in CI systems and git hosts.
func Person(name string) string {
	clean := strings.Map(func(r rune) rune {
		switch {
		case 'a' <= r && r <= 'z', 'A' <= r && r <= 'Z', '0' <= r && r <= '9', strings.ContainsRune(" .:@/_+=,-", r):
			return r
		case r < ' ':
			return ' '
		}
		return '?'
	}, name)
	clean = strings.Join(strings.Fields(clean), " ")
	return clean[:min(len(clean), maxPerson)]
}
