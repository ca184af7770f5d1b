// Package kustomize holds what the renderer needs to prepare a build: the parser of kustomizations, the edits that Argo
// CD makes, the build options, and the syntax of remote bases. Package runner runs the build.
package kustomize

import (
	"errors"
	"sync"

	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/openapi"
)

// Snapshot is all that the library can read in a build. The library starts git and uses the network for any URL, and no
// option prevents that. So each reference must be a path to what has been read. Keys are absolute slash paths.
type Snapshot struct {
	// Kustomizations holds the kustomization of each folder. Their references must start with "./".
	Kustomizations map[string]*types.Kustomization
	Files          map[string][]byte
	// Version is the version of Kustomize that the label managed-by names. It is empty if the build sets no such label.
	Version string
	// IsOlder is true if the result must be that of Kustomize 5.8.1. The builder then applies AsOlder.
	IsOlder bool
}

// NameHash is the pattern of the hash that Kustomize appends to a generated name.
const NameHash = `[245-9bcdfghkmt]{10}`

// ErrCrash means that the library has panicked, or has ended its process.
var ErrCrash = errors.New("the input crashes Kustomize; run kustomize build to see where")

// schemaLock is held for reading while the built-in OpenAPI schema is in use, and for writing while another is.
var schemaLock sync.RWMutex //nolint:gochecknoglobals // The library keeps one schema for the process.

// UseLibrary runs a function that can use the library's schema. Those that use the built-in one run in parallel.
func UseLibrary[T any](hasOwnSchema bool, use func() (T, error)) (T, error) {
	if hasOwnSchema {
		schemaLock.Lock()
		defer schemaLock.Unlock()
		openapi.ResetOpenAPI()
		defer openapi.ResetOpenAPI()
	} else {
		schemaLock.RLock()
		defer schemaLock.RUnlock()
		openapi.Schema() // The library would parse it on first use, while others read it without a lock.
	}
	return UseAlone(use)
}

// UseAlone is UseLibrary for the built-in schema, in a process that runs nothing else. The library then parses that schema only
// if it needs it, which takes ten times as long as a small build.
func UseAlone[T any](use func() (T, error)) (_ T, err error) {
	defer func() {
		if recover() != nil {
			err = ErrCrash
		}
	}()
	return use()
}
