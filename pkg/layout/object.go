package layout

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"strings"
)

// The folders for Kubernetes objects.
const (
	// NamespacesDir holds one folder per namespace. The platform's operator syncs each with a separate Application.
	NamespacesDir = ManifestsDir + "/namespaces"
	// GlobalDir holds the cluster-scoped objects.
	GlobalDir = ManifestsDir + "/global"
)

// ObjectID identifies a Kubernetes object regardless of its API version. Group is empty for the core group, and
// Namespace is empty for a cluster-scoped object.
type ObjectID struct{ Group, Kind, Namespace, Name string }

// Object is the location of a Kubernetes object's file. The exact group and kind are only in the file's content.
type Object struct {
	// Namespace is empty for a cluster-scoped object.
	Namespace string
	// Folder is the kind in lower case, followed by ".group" if needed. File is the file name without its extension.
	Folder, File string
}

// Path returns the path of the object's file.
func (o Object) Path() string {
	dir := GlobalDir
	if o.Namespace != "" {
		dir = NamespacesDir + "/" + EncodeName(o.Namespace)
	}
	return dir + "/" + o.Folder + "/" + o.File + extension
}

func (Object) place() {}

// ObjectFiles returns the file of each object, in the order given. The order does not affect the paths. If objects of
// different API groups would share a path, the group is appended to their folder names, except for the core group. Two
// entries share a file only if they are the same object, or if their kinds differ only in case.
func ObjectFiles(ids []ObjectID) []Object {
	groups := map[Object]map[string]bool{}
	for _, id := range ids {
		at := objectFile(id, false)
		if groups[at] == nil {
			groups[at] = map[string]bool{}
		}
		groups[at][id.Group] = true
	}
	out := make([]Object, 0, len(ids))
	for _, id := range ids {
		at := objectFile(id, false)
		shared := len(groups[at]) > 1 || path.Dir(at.Path()) == ApplicationsDir
		out = append(out, objectFile(id, shared && id.Group != ""))
	}
	return out
}

func objectFile(id ObjectID, withGroup bool) Object {
	folder := EncodeName(strings.ToLower(id.Kind))
	if withGroup {
		folder += "." + EncodeName(id.Group)
	}
	return Object{Namespace: id.Namespace, Folder: folder, File: fileName(id.Name)}
}

const (
	// maxFileName is the longest file name that file systems accept, in bytes.
	maxFileName = 255
	// hashSeparator precedes the hash in a shortened name. It never occurs in an encoded name.
	hashSeparator = "~"
	hashLength    = 16
)

// fileName encodes an object's name. If the result is too long, it is truncated and ends in a hash of the name.
func fileName(name string) string {
	file := EncodeName(name)
	if len(file)+len(extension) <= maxFileName {
		return file
	}
	sum := sha256.Sum256([]byte(name))
	file = file[:maxFileName-len(extension)-len(hashSeparator)-hashLength]
	if at := strings.LastIndexByte(file, '%'); at > len(file)-len("%XX") {
		file = file[:at] // drop an incomplete %XX
	}
	return file + hashSeparator + hex.EncodeToString(sum[:])[:hashLength]
}

// parseObject parses a path relative to ManifestsDir.
func parseObject(rest string) (Place, bool) {
	parts := strings.Split(rest, "/")
	o := Object{}
	switch {
	case len(parts) == 3 && parts[0] == "global":
		parts = parts[1:]
	case len(parts) == 4 && parts[0] == "namespaces":
		namespace, ok := DecodeName(parts[1])
		if !ok || namespace == "" {
			return nil, false
		}
		o.Namespace, parts = namespace, parts[2:]
	default:
		return nil, false
	}
	file, ok := strings.CutSuffix(parts[1], extension)
	if !ok || !isFolder(parts[0]) || !isFileName(file) {
		return nil, false
	}
	o.Folder, o.File = parts[0], file
	return o, true
}

// isFolder reports whether name is a valid folder name for a kind, with or without a group.
func isFolder(name string) bool {
	plain, ok := DecodeName(name)
	return ok && plain != "" && plain == strings.ToLower(plain) && !strings.HasPrefix(plain, ".") && !strings.HasSuffix(plain, ".")
}

func isFileName(file string) bool {
	name, ok := DecodeName(file)
	if ok {
		return name != "" && fileName(name) == file
	}
	head, hash, ok := strings.Cut(file, hashSeparator)
	raw, err := hex.DecodeString(hash)
	if !ok || err != nil || len(hash) != hashLength || hex.EncodeToString(raw) != hash {
		return false
	}
	_, ok = DecodeName(head)
	longest := maxFileName - len(extension) - len(hashSeparator) - hashLength
	return ok && len(head) <= longest && len(head) > longest-len("%XX")
}
