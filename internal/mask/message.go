package mask

import (
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

const (
	maxShown    = 200  // characters of a message that are shown
	maxWhole    = 1500 // the same for WholeMessage
	maxSearched = 4000 // bytes that are searched for secrets
)

// setFlag matches a parameter in the helm command that Argo CD quotes when it fails. All parameter values are masked,
// because a secret cannot be recognised without the other parameters.
var setFlag = regexp.MustCompile(`(--set(?:-string)? [^=\s]+=)\S+`)

// Message returns the start of an Argo CD message, on one line and without secrets. Argo CD quotes URLs, and values
// that a template or a webhook rejects.
func Message(detector *secret.Detector, message string) string {
	return shortened(detector, message, maxShown)
}

// WholeMessage is like Message, for a text whose point can come last, as in a refusal of the API server.
func WholeMessage(detector *secret.Detector, message string) string {
	return shortened(detector, message, maxWhole)
}

func shortened(detector *secret.Detector, message string, most int) string {
	if len(message) > maxSearched {
		message = strings.ToValidUTF8(message[:maxSearched], "")
	}
	message = setFlag.ReplaceAllString(message, "${1}"+urlmask.Mask)
	text := []rune(strings.Join(strings.Fields(detector.Mask(urlmask.Text(message))), " "))
	if len(text) > most {
		text = append(text[:most], '…')
	}
	return string(text)
}
