package fetch

import (
	"errors"
	"fmt"
	"net/http"
)

// maxRedirects is the default limit of Go's HTTP client.
const maxRedirects = 10

// CheckRedirect is for the field of that name in http.Client. It refuses a redirect away from https, and drops credentials
// on one to another scheme or host. Go's default client forwards them to subdomains.
func CheckRedirect(req *http.Request, via []*http.Request) error {
	first := via[0].URL
	switch {
	case len(via) >= maxRedirects:
		return fmt.Errorf("more than %d redirects", maxRedirects)
	case req.URL.Scheme != "https" && req.URL.Scheme != first.Scheme:
		return errors.New("refusing a redirect away from https")
	case req.URL.Scheme != first.Scheme || req.URL.Host != first.Host:
		req.Header.Del("Authorization")
		req.Header.Del("Cookie")
	}
	return nil
}

// DropForeignChallenge removes the demand for a login from a response, if a redirect has led to another host. oras would answer it with
// the login of the first host.
func DropForeignChallenge(request *http.Request, response *http.Response) {
	if last := response.Request; last != nil && last.URL.Host != request.URL.Host {
		response.Header.Del("WWW-Authenticate")
	}
}
