package layout

import "strings"

const upperHex = "0123456789ABCDEF"

// EncodeName converts an object name to a file name. Every byte outside [a-z0-9._-] becomes %XX, so names cannot
// collide on a case-insensitive file system or escape their folder. "." and ".." are encoded entirely. In a Windows
// device name such as "con", the first byte is encoded: Windows and go-git refuse to check out such files. The result
// can be three times as long as name; the caller must check that it fits the file system.
func EncodeName(name string) string {
	if name == "." || name == ".." {
		return strings.Repeat("%2E", len(name))
	}
	var b strings.Builder
	for i := range len(name) {
		c := name[i]
		if isPlain(c) && (i > 0 || !isDevice(name)) {
			b.WriteByte(c)
			continue
		}
		b.WriteByte('%')
		b.WriteByte(upperHex[c>>4])
		b.WriteByte(upperHex[c&0x0f])
	}
	return b.String()
}

// DecodeName reverses EncodeName. It returns false for a file name that EncodeName cannot produce.
func DecodeName(file string) (string, bool) {
	var b strings.Builder
	for i := 0; i < len(file); i++ {
		if file[i] != '%' {
			b.WriteByte(file[i])
			continue
		}
		if i+2 >= len(file) {
			return "", false
		}
		high, low := strings.IndexByte(upperHex, file[i+1]), strings.IndexByte(upperHex, file[i+2])
		if high < 0 || low < 0 {
			return "", false
		}
		b.WriteByte(byte(high<<4 | low))
		i += 2
	}
	name := b.String()
	return name, EncodeName(name) == file
}

func isPlain(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '.' || c == '_' || c == '-'
}

// isDevice reports whether Windows reserves name for a device, with any extension: con, aux.yaml, com1.
func isDevice(name string) bool {
	name, _, _ = strings.Cut(name, ".")
	switch name {
	case "con", "prn", "aux", "nul":
		return true
	}
	return len(name) == len("com1") && (strings.HasPrefix(name, "com") || strings.HasPrefix(name, "lpt")) && name[3] >= '1' && name[3] <= '9'
}
