package random

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"strings"
	"sync"
	"text/template"
)

// pepper goes into each pinned result that is derived from a password. A real hash has a salt and is slow. A pinned one
// that a report shows would otherwise let a reader try passwords quickly.
//
//nolint:gochecknoglobals // all renders of a process must use the same
var pepper = sync.OnceValue(rand.Text)

func (p *pins) hashFunctions() template.FuncMap {
	return template.FuncMap{"bcrypt": p.bcrypt, "htpasswd": p.htpasswd, "encryptAES": p.encryptAES}
}

func (p *pins) bcrypt(password string) string {
	const maxPassword, saltAndHash = 72, 53
	if len(password) > maxPassword {
		return sprigFunctions()["bcrypt"].(func(string) string)(password) // the text of an error
	}
	return "$2a$10$" + p.characters("./"+letters+digits, saltAndHash, p.source("bcrypt", pepper(), password))
}

func (p *pins) htpasswd(user, password string) string {
	if strings.Contains(user, ":") {
		return sprigFunctions()["htpasswd"].(func(string, string) string)(user, password) // the text of an error
	}
	return user + ":" + p.bcrypt(password)
}

// encryptAES encrypts as sprig does, so that decryptAES reads the result. Only the initialization vector is pinned.
func (p *pins) encryptAES(password, text string) (string, error) {
	if text == "" {
		return "", nil
	}
	var key [32]byte
	copy(key[:], password)
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return "", err
	}
	padding := aes.BlockSize - len(text)%aes.BlockSize
	body := append([]byte(text), bytes.Repeat([]byte{byte(padding)}, padding)...)
	vector := p.bytes(aes.BlockSize, p.source("encryptAES", pepper(), password, text))
	cipher.NewCBCEncrypter(block, vector).CryptBlocks(body, body)
	return base64.StdEncoding.EncodeToString(append(vector, body...)), nil
}
