package objectpatch

import (
	"errors"
	"fmt"
	"slices"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
)

// This file applies a JSON patch with version 4 of the library, as kubectl, the API server and Kustomize do. Unlike version 5,
// that lets replace set a missing field.

// maxCopies limits the copy operations of a patch, because the object is measured after each.
const maxCopies = 100

// isInvalid reports whether an operation is unknown, or lacks a member that it needs. The library notices that only when it
// applies the operation, or takes a missing value for null.
func isInvalid(operation jsonpatch.Operation) bool {
	_, errPath := operation.Path()
	_, errFrom := operation.From()
	_, hasValue := operation["value"]
	switch operation.Kind() {
	case "add", "replace":
		return errPath != nil || !hasValue
	case "copy", "move":
		return errPath != nil || errFrom != nil
	case "remove", "test":
		return errPath != nil
	}
	return true
}

func isCopy(operation jsonpatch.Operation) bool { return operation.Kind() == "copy" }

// applyOperations applies a patch to JSON. Each copy can double the object, and the library's limit would hold for the whole
// process. So it applies the operations up to each copy, and then checks the size.
func applyOperations(operations jsonpatch.Patch, object []byte) (_ []byte, err error) {
	defer func() {
		if recover() != nil { // The library panics on some operations for a null.
			err = errors.New("an operation refers to a null value")
		}
	}()
	maxSize := len(object) + 2*MaxSize // The patch can add as much as it can copy.
	for copies := 0; len(operations) > 0; copies++ {
		end := slices.IndexFunc(operations, isCopy) + 1
		if end == 0 {
			return operations.Apply(object)
		}
		object, err = operations[:end].Apply(object)
		if err != nil {
			return nil, err
		}
		if copies == maxCopies || len(object) > maxSize {
			return nil, fmt.Errorf("it has more than %d copy operations, or they copy more than %d MiB", maxCopies, MaxSize>>20)
		}
		operations = operations[end:]
	}
	return object, nil
}
