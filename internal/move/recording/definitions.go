package recording

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
)

// readDefinitions keeps what validation needs of each CRD.
func (in *Installation) readDefinitions(ctx context.Context, client *cluster.Client) error {
	objects, err := client.Objects(ctx, "apiextensions.k8s.io", dryrun.DefinitionKind, cluster.ListOptions{})
	in.definitions = map[string][]object{}
	for _, o := range objects {
		spec := kubefields.NestedMap(o, "spec")
		var versions []any
		for _, v := range kubefields.Nested[[]any](spec, "versions") {
			version := kubefields.NestedMap(v)
			dropDescriptions(kubefields.NestedMap(version, "schema", "openAPIV3Schema"))
			delete(version, "additionalPrinterColumns")
			versions = append(versions, version)
		}
		group := kubefields.NestedString(spec, "group")
		in.definitions[group] = append(in.definitions[group], object{"group": group, "names": spec["names"], "scope": spec["scope"], "versions": versions})
	}
	return err
}

// dropDescriptions removes the documentation of a schema, which is most of its size.
func dropDescriptions(schema object) {
	delete(schema, "description")
	for _, property := range kubefields.NestedMap(schema, "properties") {
		dropDescriptions(kubefields.NestedMap(property))
	}
	for _, key := range []string{"items", "additionalProperties"} {
		if inner := kubefields.NestedMap(schema, key); inner != nil {
			dropDescriptions(inner)
		}
	}
}

// definitionsFile is the content of a file of CRDs. It holds their specs only, so that no tool takes it for manifests.
type definitionsFile struct {
	Specs []object `json:"specs"`
}

// writeDefinitions writes one file for each API group. The installation may be nil.
func (in *Installation) writeDefinitions(dir string) error {
	if in == nil {
		return nil
	}
	for _, group := range slices.Sorted(maps.Keys(in.definitions)) {
		text, err := json.Marshal(definitionsFile{in.definitions[group]})
		if err != nil {
			return fmt.Errorf("encode the CRDs of %s: %w", group, err)
		}
		if !isGroup(group) {
			continue
		}
		if err := backup.Create(filepath.Join(dir, facts.DefinitionsDir, group+".json"), append(text, '\n')); err != nil {
			return err
		}
	}
	return nil
}

// isGroup reports whether a text is an API group, and so safe as the name of a file.
func isGroup(text string) bool { return len(validation.IsDNS1123Subdomain(text)) == 0 }

// definitionsOf reads the file of a group when one of its kinds is first asked for. A file that cannot be read has no CRDs,
// so that the objects of its kinds count as not checked.
func definitionsOf(read Files) dryrun.Source {
	var byGroup concurrent.Cache[string, []*dryrun.Definition]
	return func(_ context.Context, group, kind string) []*dryrun.Definition {
		if !isGroup(group) {
			return nil
		}
		all := byGroup.Get(group, func() (definitions []*dryrun.Definition) {
			var file definitionsFile
			text, err := read(path.Join(facts.DefinitionsDir, group+".json"))
			if err != nil || json.Unmarshal(text, &file) != nil {
				return nil
			}
			for _, spec := range file.Specs {
				definitions = append(definitions, &dryrun.Definition{Object: object{"kind": dryrun.DefinitionKind, "spec": spec}})
			}
			return definitions
		})
		return slices.DeleteFunc(slices.Clone(all), func(d *dryrun.Definition) bool { return !dryrun.Defines(d.Object, group, kind) })
	}
}
