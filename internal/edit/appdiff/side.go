package appdiff

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// side is one of the two apps, rendered.
type side struct {
	// title is what the report calls the app, and name is the same without a commit.
	title, name string
	// releases holds the name of the Application, and those of its Helm releases.
	releases []string
	objects  []*object
	// sameDefinitions counts the CRDs that the other app has with the same text. They are not parsed, and not among the objects.
	sameDefinitions int
	caveats         []string
}

// object is an object of one side.
type object struct {
	// id has the namespace of the app's destination if the manifest has none.
	id manifest.ID
	// plain has the secrets, and shown has masks in their place.
	plain, shown map[string]any
	// standIns holds the paths of the fields that are random.
	standIns []string
}

// newSide returns the side of an exported app. It returns an error if the app is left out.
func newSide(app preview.NamedApp, exported, other output.App) (side, error) {
	s := side{title: app.Title(), name: app.Name(), releases: []string{app.After.Name}}
	if exported.Problem != "" {
		return s, finding.Errorf("%s: %s", s.title, exported.Advice.Reworded(exported.Problem))
	}
	for _, in := range app.After.Inputs {
		for _, chart := range in.Charts {
			s.releases = append(s.releases, chart.ReleaseName)
		}
	}
	for _, caveat := range exported.Caveats {
		s.caveats = append(s.caveats, s.title+": "+caveat)
	}
	if err := s.addObjects(exported.Documents, other.Documents, kubefields.NestedString(app.After.Destination(), "namespace")); err != nil {
		return s, fmt.Errorf("%s: %w", s.title, err)
	}
	return s, nil
}

// addObjects adds the objects of the side's documents. Of two copies of an object it keeps the last, as Argo CD does.
func (s *side) addObjects(documents, ofOther []output.Document, namespace string) error {
	isInOther := map[string]bool{}
	for _, d := range ofOther {
		isInOther[d.Text] = true
	}
	var all []*object
	for _, d := range documents {
		switch {
		case d.Plain.Tree != nil:
			shown, _ := d.WithMasks(d.Plain.Tree).(map[string]any)
			o := &object{id: d.Plain.ID, plain: d.Plain.Tree, shown: shown, standIns: d.StandIns}
			if graph.IsSecretID(o.id) {
				o.plain, o.shown = withoutStringData(o.plain, toBase64), withoutStringData(o.shown, toMask)
			}
			all = append(all, o)
		case isInOther[d.Text]:
			s.sameDefinitions += len(output.OneObjectEach([]output.Document{d}))
		default:
			definitions, err := d.Objects()
			if err != nil {
				return err
			}
			for _, o := range definitions {
				all = append(all, &object{id: o.ID, plain: o.Tree, shown: o.Tree})
			}
		}
	}
	for _, o := range all {
		o.id.Namespace = cmp.Or(o.id.Namespace, namespace)
	}
	for _, copies := range group.By(all, func(o *object) manifest.ID { return o.id }) {
		s.objects = append(s.objects, copies[len(copies)-1])
	}
	return nil
}

// affixNames returns the names in which the prefix and the suffix of the app show: those of its workloads, or else of all objects.
func (s side) affixNames() (names []string) {
	objects := group.Where(s.objects, func(o *object) bool { return workload.Is(o.id) })
	if len(objects) == 0 {
		objects = group.Where(s.objects, func(o *object) bool { return !o.isNamespace() })
	}
	for _, o := range objects {
		names = append(names, workload.WithoutHash(o.id))
	}
	return names
}

func (o *object) isNamespace() bool { return o.id.Group == "" && o.id.Kind == "Namespace" }

// title returns the object's KIND/NAME, without a hash and without a secret.
func (o *object) title() string {
	id := o.id
	metadata := kubefields.NestedMap(o.shown, "metadata")
	id.Name = cmp.Or(kubefields.NestedString(metadata, "name"), kubefields.NestedString(metadata, "generateName"))
	id.Name = workload.WithoutHash(id)
	return workload.NameOf(id)
}

// showsNamespace reports whether the object has a namespace that is not masked.
func (o *object) showsNamespace() bool {
	isMasked := kubefields.NestedString(o.shown, "metadata", "namespace") != kubefields.NestedString(o.plain, "metadata", "namespace")
	return o.id.Namespace != "" && !isMasked
}

// namespace returns the namespace that the object gets, as a field.
func (o *object) namespace() field {
	if o.id.Namespace != "" && !o.showsNamespace() {
		return field{plain: o.id.Namespace, shown: urlmask.Mask}
	}
	return field{plain: o.id.Namespace, shown: o.id.Namespace}
}

// isRandom reports whether a field of the object is one word that gets another value in each render. A longer text is compared
// with its stand-ins, since the rest of it can differ too.
func (o *object) isRandom(f field) bool {
	text, isText := f.plain.(string)
	return isText && !strings.ContainsAny(text, " \n") && slices.Contains(o.standIns, f.at.String())
}

func toBase64(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func toMask(string) string { return urlmask.Mask }

// withoutStringData returns a Secret with its stringData moved to data, as the API server stores it.
func withoutStringData(secret map[string]any, encode func(string) string) map[string]any {
	data := maps.Clone(kubefields.NestedMap(secret, "data"))
	if data == nil {
		data = map[string]any{}
	}
	for key, value := range kubefields.NestedMap(secret, "stringData") {
		data[key] = value
		if text, isText := value.(string); isText {
			data[key] = encode(text)
		}
	}
	stored := maps.Clone(secret)
	delete(stored, "stringData")
	stored["data"] = data
	return stored
}
