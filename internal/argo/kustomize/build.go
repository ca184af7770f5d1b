// Package kustomize holds what the renderer needs of Kustomize: its library, the edits that Argo CD makes before a build,
// the build options, and the syntax of remote bases.
//
// The library starts git and uses the network for any URL that it meets, and no option prevents that. So it only gets
// a Snapshot, whose caller has replaced each reference with a path to what it has read.
package kustomize

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/openapi"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
)

// Version is the version of Kustomize that Argo CD 3.2 comes with.
const Version = "v5.7.0"

const maxBuildTime = time.Minute

// Build returns the objects of the kustomization in a folder, as YAML. Its errors quote no value. It returns after one
// minute, or when ctx is done; the library then goes on until its next file or transformer.
func (s Snapshot) Build(ctx context.Context, dir string) ([]string, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, maxBuildTime, limit.Errorf("Kustomize needs more than %s", maxBuildTime))
	defer cancel()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	type result struct {
		objects []string
		err     error
	}
	done := make(chan result, 1)
	go func() {
		var r result
		r.err = useLibrary(s.hasOwnSchema(), func() (err error) {
			r.objects, err = s.build(&budget{ctx: ctx, stop: stop}, dir)
			return err
		})
		done <- r
	}()
	select {
	case <-ctx.Done():
	case r := <-done:
		if ctx.Err() == nil {
			return r.objects, r.err
		}
	}
	return nil, context.Cause(ctx)
}

func (s Snapshot) hasOwnSchema() bool {
	for _, k := range s.Kustomizations {
		if len(k.OpenAPI) > 0 {
			return true
		}
	}
	return false
}

func (s Snapshot) build(b *budget, dir string) ([]string, error) {
	if err := s.checkSchemas(); err != nil {
		return nil, err
	}
	for _, k := range s.Kustomizations {
		b.vars = append(b.vars, k.Vars...) //nolint:staticcheck // Kustomize still reads it.
	}
	options := krusty.MakeDefaultOptions() // They turn off Helm, and all plugins but the built-in ones.
	options.Reorder = krusty.ReorderOptionUnspecified
	options.LoadRestrictions = types.LoadRestrictionsNone
	built, err := krusty.MakeKustomizer(options).Run(fileSystem{Snapshot: s, top: dir, budget: b}, filepath.FromSlash(dir))
	if err != nil {
		return nil, withoutValues(err)
	}
	if objectsSize(built) > maxMemory { // Each reference to a long name has a copy of it once it is written.
		return nil, errMemory
	}
	hasVersionLabel := slices.Contains(s.Kustomizations[dir].BuildMetadata, types.ManagedByLabelOption)
	var objects []string
	for _, object := range built.Resources() {
		if hasVersionLabel { // The library does not know which program it stands in for.
			labels := object.GetLabels()
			labels[konfig.ManagedbyLabelKey] = "kustomize-" + Version
			if err := object.SetLabels(labels); err != nil {
				return nil, withoutValues(err)
			}
		}
		text, err := object.AsYAML()
		if err != nil {
			return nil, fmt.Errorf("%s %s has a duplicate key, or a key or number that JSON does not allow", object.GetKind(), object.GetName())
		}
		objects = append(objects, string(text))
	}
	return objects, nil
}

// library guards the global state of Kustomize's library.
var library struct { //nolint:gochecknoglobals // The state that it guards is global.
	// schema is held for reading while the built-in OpenAPI schema is in use, and for writing while another one is.
	schema sync.RWMutex
	hooks  sync.Once
}

// useLibrary runs a function that can use the library's schema. Those that use the built-in one run in parallel.
func useLibrary(hasOwnSchema bool, use func() error) (err error) {
	library.hooks.Do(installHooks)
	if hasOwnSchema {
		library.schema.Lock()
		defer library.schema.Unlock()
		openapi.ResetOpenAPI()
		defer openapi.ResetOpenAPI()
	} else {
		library.schema.RLock()
		defer library.schema.RUnlock()
		openapi.Schema() // The library would parse it on first use, while others read it without a lock.
	}
	defer func() {
		if recover() != nil {
			err = errors.New("the input crashes Kustomize; " + seeDetails)
		}
	}()
	return use()
}
