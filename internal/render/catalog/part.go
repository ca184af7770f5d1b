package catalog

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	// partSize is the number of bundle bytes per ConfigMap. Kubernetes accepts 1 MiB of data and etcd accepts requests of
	// 1.5 MB, in which binary data is base64-encoded.
	partSize = 512 << 10
	maxParts = 16
	format   = 1

	dataKey = "part"

	formatAnnotation  = "apl.io/format"
	keyAnnotation     = "apl.io/schema-key"
	digestAnnotation  = "apl.io/digest" // the digest of the whole bundle
	partAnnotation    = "apl.io/part"   // for example "1/3"
	chartAnnotation   = "apl.io/chart"
	versionAnnotation = "apl.io/chart-version"

	managedBy = "app.kubernetes.io/managed-by"
	manager   = "kubectl-apl"
)

// bundle is the metadata that every part of a bundle repeats. The name and version fields are only informational.
type bundle struct{ key, label, name, version string }

// part is a parsed ConfigMap.
type part struct {
	key, digest string
	number, of  int // the part's number, from 1, and the total number of parts
	data        []byte
}

func digest(data []byte) string {
	sum := sha256.Sum256(data)
	return "sha256:" + hex.EncodeToString(sum[:])
}

func split(b bundle, data []byte) ([]*corev1.ConfigMap, error) {
	of := (len(data) + partSize - 1) / partSize
	if of > maxParts {
		return nil, fmt.Errorf("too large: %d bytes compressed, limit %d", len(data), maxParts*partSize)
	}
	var out []*corev1.ConfigMap
	for i := range of {
		o := &corev1.ConfigMap{APIVersion: "v1", Kind: "ConfigMap"}
		o.Labels = map[string]string{Label: b.label, managedBy: manager}
		o.Annotations = map[string]string{formatAnnotation: strconv.Itoa(format)}
		if b.name != "" {
			o.Annotations[chartAnnotation], o.Annotations[versionAnnotation] = b.name, b.version
		}
		p := part{key: b.key, digest: digest(data), number: i + 1, of: of, data: data[i*partSize : min((i+1)*partSize, len(data))]}
		p.writeTo(o)
		out = append(out, o)
	}
	return out, nil
}

// writeTo sets the name, the data and the annotations that readPart reads. The ConfigMap must have annotations.
func (p part) writeTo(o *corev1.ConfigMap) {
	o.Name = partName(p.key, p.number)
	o.Annotations[keyAnnotation] = p.key
	o.Annotations[digestAnnotation] = p.digest
	o.Annotations[partAnnotation] = fmt.Sprintf("%d/%d", p.number, p.of)
	o.BinaryData = map[string][]byte{dataKey: p.data}
}

// partName returns the ConfigMap name of a part: a readable title, a hash of the key and the part number. The name
// stays the same when the bundle's content changes.
func partName(key string, number int) string {
	sum := sha256.Sum256([]byte(key))
	const longest = 40
	var b strings.Builder
	for _, r := range strings.ToLower(titleOf(key)) {
		if b.Len() == longest {
			break
		}
		if (r < 'a' || r > 'z') && (r < '0' || r > '9') {
			r = '-'
		}
		b.WriteRune(r)
	}
	return "apl-schemas-" + strings.Trim(b.String(), "-") + "-" + hex.EncodeToString(sum[:8]) + "-" + strconv.Itoa(number)
}

// readPart parses and validates a ConfigMap. Its errors give only the cause; Store.Problems adds the next step.
func readPart(o *corev1.ConfigMap) (part, error) {
	p := part{key: o.Annotations[keyAnnotation], digest: o.Annotations[digestAnnotation], data: o.BinaryData[dataKey]}
	version, err := strconv.Atoi(o.Annotations[formatAnnotation])
	switch {
	case err != nil || version < 1:
		return part{}, fmt.Errorf("invalid version in annotation %s", formatAnnotation)
	case version > format:
		return part{}, fmt.Errorf("%w: version %d, supported up to %d", errNewer, version, format)
	case p.key == "":
		return part{}, fmt.Errorf("missing annotation %s", keyAnnotation)
	}
	number, of, _ := strings.Cut(o.Annotations[partAnnotation], "/")
	p.number, err = strconv.Atoi(number)
	if err == nil {
		p.of, err = strconv.Atoi(of)
	}
	switch {
	case err != nil || p.number < 1 || p.number > p.of || p.of > maxParts:
		return part{}, fmt.Errorf("invalid annotation %s (at most %d parts)", partAnnotation, maxParts)
	case o.Name != partName(p.key, p.number): // prevents two ConfigMaps from claiming the same part
		return part{}, fmt.Errorf("the name does not match part %d of its key", p.number)
	case (p.key == managedKey) != (o.Labels[Label] == LabelManaged):
		return part{}, fmt.Errorf("label %s does not match the key", Label)
	case len(p.data) == 0 || len(p.data) > 2*partSize:
		return part{}, fmt.Errorf("binaryData %s is missing, empty or too large", dataKey)
	}
	return p, nil
}
