package plugin

import (
	"strings"
	"testing"
)

func TestAdviceKeepsItsTarget(t *testing.T) {
	root := NewCmdRoot(Streams{}, Env{})
	c := command{cmd: root, connection: newConnection(newParentCmd("other", "", newCmdOptions())), repo: repoFlags{dir: "my values"}}
	*c.connection.flags.Context = "staging"
	// In each text, <R> stands where --repo is added, and <C> where --context is.
	cases := map[string]string{
		"Whole":        "take it back: kubectl apl rollback git/server --push<R><C>",
		"InASentence":  "run kubectl apl migrate mail/mailer<R><C> to keep its values; if it is new, pass --accept-new=mail/mailer",
		"AfterASwitch": "run kubectl apl reconcile --push<R><C> again",
		"FlagValue":    "first run kubectl apl values a/b --follow hosts --write<R><C>, or --keep",
		"ShortFlag":    "kubectl apl rollback -f backup.yaml<R><C> (it is private)",
		"Subcommand":   "run kubectl apl controller resume<C>",
		"Excluded":     "which kubectl apl submit a/b --current<C> prints",
		"Offline":      "correct the file, and run kubectl apl validate<R>",
		"Two":          "run kubectl apl reconcile<R><C>, then kubectl apl remove a/b<R><C>",
		"Quoted":       `kubectl apl values a/b --set 'x=a; kubectl get b, it'\''s'<R><C>`,
		"DoubleQuoted": `kubectl apl values a/b --set-string "c\.d=\{ e: true\, f: \"g h\" }"<R><C>`,
		"Values":       "as in kubectl apl set replicas deployment/wiki 3<R><C>",
		"FlagOnly":     "split it with kubectl apl artifacts -f, then remove it",
		"OpenQuote":    "kubectl apl values a/b --set 'x=a b…",
		"HasThem":      "kubectl apl status wiki --repo=other --context production",
		"Help":         "see kubectl apl migrate --help",
		"NeedsNeither": "kubectl apl explain values-schema",
		"OurName":      "a newer kubectl apl may have written the file",
		"Kubectl":      "kubectl scale deployment apl-operator -n apl-operator --replicas=0<C>; or pass --accept-operator",
		"Patch":        `kubectl patch pvc a -p '{"a": 1, "b": 2}'<C>, then kubectl delete statefulset.apps a --cascade=orphan<C>`,
		"Wait":         `kubectl wait pvc a --for=jsonpath='{.spec.a[0]}'=1Gi --timeout=10s<C>`,
		"Pipe":         "kubectl apl webhook manifests --image IMAGE | kubectl apply -f -<C>",
		"Substitution": "kubectl annotate appinst a retry=$(date +%s)<C>",
		"NoArgument":   "print it with kubectl get",
		"NextLine":     "see kubectl get pods<C>\nand more",
	}
	for name, text := range cases {
		t.Run(name, func(t *testing.T) {
			got := c.withTarget(strings.NewReplacer("<R>", "", "<C>", "").Replace(text))
			want := strings.NewReplacer("<R>", " --repo='my values'", "<C>", " --context=staging").Replace(text)
			if got != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}
		})
	}
}

func TestAdviceLeavesOutTheServersPassword(t *testing.T) {
	root := newParentCmd("other", "", newCmdOptions())
	c := command{cmd: root, connection: newConnection(root)}
	*c.connection.flags.APIServer = "https://ada:warm-kettle-19@cluster.example.test:6443"
	got := c.withTarget("check kubectl get --raw /readyz")
	if want := "check kubectl get --raw /readyz --server=https://cluster.example.test:6443"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
