package appedit

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestEditChecksValues(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		lower, text string
		request     valuesedit.Request
		want        []string
		unknown     []string
	}{
		"a plain value passes":                       {request: setting("replicas=3")},
		"the schema refuses a wrong type":            {request: setting("replicas=many"), want: []string{"error values-schema replicas"}},
		"an old mistake blocks no other edit":        {text: "replicas: many\n", request: setting("limit=3")},
		"a secret is refused":                        {request: setting("extras.password=warm-kettle-19"), want: []string{"error values-secret extras.password"}},
		"also in place of a committed secret":        {text: "extras: {password: cedar-lantern-58}\n", request: setting("extras.password=warm-kettle-19"), want: []string{"error values-secret extras.password"}},
		"a committed secret blocks no other edit":    {text: "extras: {password: cedar-lantern-58}\n", request: setting("extras.pa=1")},
		"a misspelled key is unknown":                {request: setting("replikas=3"), unknown: []string{"replikas"}},
		"an old unknown key is not the edit's":       {text: "replikas: 3\n", request: setting("limit=3")},
		"a key of a lower layer is known":            {lower: "spare: 1", request: setting("spare=2")},
		"a key that only a template has is known":    {request: setting("banner=hi")},
		"a key with dots is not split":               {request: setting("app.ini.mode=fast"), want: []string{"error override-dotted-key app.ini.mode"}, unknown: []string{"app"}},
		"its escaped form passes":                    {request: setting(`app\.ini.mode=fast`)},
		"a null that reaches an object is a warning": {lower: "extras: {a: 1}", request: setting("extras.a=null"), want: []string{"warning override-null extras.a"}},
		"a null that removes a default is none":      {request: setting("metrics.path=null")},
	} {
		t.Run(name, func(t *testing.T) {
			edited, err := edit(t.Context(), stack(t, tc.lower, tc.text), EditRequest{Request: tc.request}, placeInLast)
			fixture.Check(t, err)
			fixture.Same(t, "the findings", remarks(edited.Change.Findings), tc.want)
			var unknown []string
			for _, key := range edited.Unknown {
				unknown = append(unknown, key.Path)
			}
			fixture.Same(t, "the unknown keys", unknown, tc.unknown)
			isRefused := strings.HasPrefix(strings.Join(tc.want, ""), "error")
			fixture.Same(t, "refused", edited.Change.Refused, isRefused)
			fixture.Same(t, "changes", edited.Changes, !isRefused)
			fixture.Conceals(t, edited, "warm-kettle-19", "cedar-lantern-58")
		})
	}
}

func TestEditHidesSecrets(t *testing.T) {
	t.Parallel()
	long := "notes:\n" + strings.Repeat("# A note that makes the file too large to trace as a whole.\n", maxTraced/50)
	const named = "env: [{name: DB_PASSWORD, value: warm-kettle-19}]\n"
	for name, tc := range map[string]struct {
		lower, text string
		request     valuesedit.Request
		newSecrets  []string
	}{
		"a new value that reaches a Secret is refused": {request: setting("seed=" + generated), newSecrets: []string{"seed"}},
		"the value that it overrides is hidden":        {lower: "seed: " + otherGenerated, request: setting("seed=" + generated), newSecrets: []string{"seed"}},
		"and the value that it replaces":               {text: "seed: " + otherGenerated + "\n", request: setting("seed=plain")},
		"and the value that is unset":                  {text: "seed: " + generated + "\n", request: valuesedit.Request{Unset: keys("seed")}},
		"a value that git has already is not new":      {text: "seed: " + generated + "\n", request: setting("replicas=3")},
		"a secret stays one without its name":          {text: named, request: setting("env[0].name=LEVEL")},
		"also in a large file":                         {text: named + long, request: setting("env[0].name=LEVEL")},
	} {
		t.Run(name, func(t *testing.T) {
			edited, err := edit(t.Context(), stack(t, tc.lower, tc.text), EditRequest{Request: tc.request}, placeInLast)
			fixture.Check(t, err)
			fixture.Same(t, "the new secrets", edited.NewSecrets, tc.newSecrets)
			fixture.Same(t, "changes", edited.Changes, tc.newSecrets == nil)
			fixture.Conceals(t, edited, generated, otherGenerated, "warm-kettle-19")
		})
	}
}

func TestEditFails(t *testing.T) {
	t.Parallel()
	forHelm4 := setting("replicas=3")
	forHelm4.Helm = helmversion.V4
	for name, tc := range map[string]struct {
		text    string
		request EditRequest
		want    string
	}{
		"a reason with a password":          {request: EditRequest{Request: setting("replicas=3"), Reason: "password: warm-kettle-19"}, want: "-m seems to contain a secret"},
		"a reason with the app's secret":    {text: "seed: " + generated, request: EditRequest{Request: setting("replicas=3"), Reason: "was " + generated}, want: "-m seems to contain a secret"},
		"Helm 4 would merge two documents":  {text: "limit: 1\n---\nreplicas: 2\n", request: EditRequest{Request: forHelm4}, want: "0.yaml has more than one YAML document"},
		"a key cannot stand below a scalar": {text: "limit: 1\n", request: EditRequest{Request: setting("limit.a=1")}, want: "0.yaml:1:1: cannot set limit.a"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := edit(t.Context(), stack(t, tc.text).withoutPositions(), tc.request, placeInLast)
			fixture.FailsAs(t, err, tc.want)
		})
	}
}

func TestKeepDigits(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		assignment string
		isString   bool
	}{
		"a template prints this number as it is": {assignment: "image.tag=999999"},
		"a tag keeps its digits":                 {assignment: "sidecar.imageTag=3108617", isString: true},
		"so does what replaces a string":         {assignment: "index.size=50000000000", isString: true},
		"an empty default has no type":           {assignment: "seed=3108617"},
		"a number stays one":                     {assignment: "limit=1000680000"},
	} {
		t.Run(name, func(t *testing.T) {
			typed := setting(tc.assignment).Set
			kept := keepDigits(stack(t, ""), typed)
			fixture.Same(t, "a string", kept[0].String, tc.isString)
			fixture.Same(t, "the request, which other apps get too", typed, setting(tc.assignment).Set)
		})
	}
}

func TestOverrideMessage(t *testing.T) {
	t.Parallel()
	set := func(keys ...string) []valuesedit.Clause { return []valuesedit.Clause{{Verb: "set", Keys: keys}} }
	const long = "a.key.that.takes.much.room"
	for name, tc := range map[string]struct {
		apps    []string
		clauses []valuesedit.Clause
		tag     string
		reason  string
		want    string
	}{
		"a release has its tag":            {clauses: set("image.tag"), tag: "2.4.0", reason: "Fix it", want: "Set image.tag of shop/web to 2.4.0: Fix it"},
		"a short reason joins the subject": {clauses: set("a", "b"), reason: " More readers\n", want: "Set a, b of shop/web: More readers"},
		"a reason of two lines does not":   {clauses: set("a"), reason: "One\nTwo", want: "Set a of shop/web\n\nOne\nTwo"},
		"nor does a long one":              {clauses: set(long), reason: long + " " + long, want: "Set " + long + " of shop/web\n\n" + long + " " + long},
		"each verb has a clause":           {clauses: append(set("a"), valuesedit.Clause{Verb: "unset", Keys: []string{"b"}}), want: "Set a; unset b of shop/web"},
		"the body lists several apps":      {apps: []string{"blog/pages"}, clauses: set("a"), want: "Set a of 2 apps\n\nshop/web\nblog/pages"},
		"an edit can change no key":        {want: "Update overrides.yaml of shop/web"},
		"the body has the keys that do not fit": {
			clauses: set("a", long, long+"2", long+"3"),
			want:    "Set a, " + long + " and 2 more of shop/web\n\nSet a, " + long + ", " + long + "2, " + long + "3 of shop/web",
		},
	} {
		t.Run(name, func(t *testing.T) {
			fixture.Same(t, "the message", overrideMessage(append([]string{"shop/web"}, tc.apps...), tc.clauses, "", tc.tag, tc.reason), tc.want)
		})
	}
}
