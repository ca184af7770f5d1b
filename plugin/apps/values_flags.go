package apps

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// maxSetDepth is how many dots Helm allows in the path of --set.
const maxSetDepth = 30

// parseEdit parses the flags that edit an app. --set-json, --set, --set-string and --set-file come in Helm's order.
func (o *valuesOptions) parseEdit(ctx context.Context) (request valuesedit.Request, err error) {
	request.Helm = o.Helm
	request.Unset, err = parseKeys("unset", o.unset)
	if err != nil {
		return request, err
	}
	if err := o.parseChoices(&request); err != nil {
		return request, err
	}
	if err := o.parseItems(&request); err != nil {
		return request, err
	}
	for _, flag := range []struct {
		name  string
		texts []string
	}{{"set-json", o.setJSON}, {"set", o.set}, {"set-string", o.setString}} {
		for _, text := range flag.texts {
			if err := parseSet(flag.name, text, &request); err != nil {
				return request, err
			}
		}
	}
	for _, text := range o.setFile {
		if err := o.parseSetFile(ctx, text, &request); err != nil {
			return request, err
		}
	}
	for _, a := range request.Set {
		if err := checkAssignment(a); err != nil {
			return request, err
		}
	}
	return request, nil
}

// parseSet adds one --set, --set-string or --set-json to a request.
func parseSet(flag, text string, request *valuesedit.Request) error {
	name, value, hasValue := strings.Cut(text, "=")
	switch {
	case byIdentity(text) && !strings.HasPrefix(strings.TrimSpace(text), "{"):
		edit, err := parseItem(flag, valuesedit.Set, text)
		request.Items = append(request.Items, edit)
		return err
	case flag == "set-json":
		list, err := jsonAssignments(text)
		request.Set = append(request.Set, list...)
		return err
	case !hasValue || name == "":
		return errors.New("--set takes PATH=VALUE, as Helm's does: replicas=2, ingress.hosts[0]=a, annotations.a\\.b/c=d")
	}
	request.Set = append(request.Set, values.Assignment{Name: helmPath(name), Value: value, String: flag == "set-string"})
	return nil
}

// maxSetFile limits the bytes of --set-file. No ConfigMap can be larger.
const maxSetFile = 1 << 20

// parseSetFile adds one --set-file to a request. Unlike Helm, it reads the text as UTF-8 with LF, however it was saved.
func (o *valuesOptions) parseSetFile(ctx context.Context, argument string, request *valuesedit.Request) error {
	name, file, _ := itempath.Cut(argument)
	if name == "" || file == "" {
		return errors.New("--set-file takes PATH=FILE, as in config=app.ini")
	}
	reader := o.Streams.In
	if file != "-" {
		opened, err := os.Open(file)
		if err != nil { // The name is left out, since it may be a value that was meant for --set.
			return fmt.Errorf("--set-file %s: cannot open the file: %w; check its name", name, repotree.WithoutPath(err))
		}
		defer opened.Close() //nolint:errcheck // nothing was written
		reader = opened
	}
	data, err := io.ReadAll(io.LimitReader(cli.Interruptible{Context: ctx, Reader: reader}, maxSetFile+1))
	text := yamltext.LF(yamltext.AsUTF8(data))
	switch {
	case err != nil:
		return fmt.Errorf("--set-file %s: cannot read %s: %w", name, file, repotree.WithoutPath(err))
	case len(data) > maxSetFile:
		return fmt.Errorf("--set-file %s: %s is larger than %d MiB; let the app read it from a volume", name, file, maxSetFile>>20)
	case !utf8.Valid(text) || bytes.ContainsRune(text, 0):
		return fmt.Errorf("--set-file %s: %s is not text in UTF-8; convert it, or encode it in base64", name, file)
	}
	return parseSet("set-json", name+"="+phrase.JSON(string(text)), request)
}

// helmPath converts a path in the syntax of --path to that of --set.
func helmPath(name string) string {
	if path, err := values.ParsePath(name); err == nil && strings.Contains(name, `["`) {
		return path.Name()
	}
	return name
}

func checkAssignment(a values.Assignment) error {
	applied, err := (&values.Document{}).Set([]values.Assignment{a})
	switch {
	case err == nil && len(applied.Values) > 0:
		return nil
	case err != nil && strings.Count(a.Name, ".")+strings.Count(a.Name, "[") > maxSetDepth:
		return fmt.Errorf("--set: the path is nested more than %d levels deep; edit the custom file by hand", maxSetDepth)
	case a.JSON:
		return fmt.Errorf(`--set-json %s: the path is invalid, or the value is nested too deep; write \. for a dot in a key`, a.Name)
	}
	return fmt.Errorf(`--set %s: Helm cannot read this; a comma in a value is written \,, a dot in a key \., and a list {a,b}`, a.Name)
}

// jsonAssignments parses one --set-json. As in Helm, that is PATH=JSON, several of those with commas, or a JSON object.
func jsonAssignments(text string) ([]values.Assignment, error) {
	if strings.HasPrefix(strings.TrimSpace(text), "{") {
		return objectAssignments(text)
	}
	var list []values.Assignment
	for more := true; more; {
		name, rest, ok := strings.Cut(text, "=")
		if !ok || name == "" {
			return nil, errors.New(`--set-json takes PATH=JSON, as in 'hosts=["a","b"]'`)
		}
		var value json.RawMessage
		decoder := json.NewDecoder(strings.NewReader(rest))
		err := decoder.Decode(&value)
		text, more = strings.CutPrefix(strings.TrimSpace(rest[decoder.InputOffset():]), ",")
		if err != nil || !more && text != "" { // The decoder's error would quote a part of the value.
			return nil, fmt.Errorf("--set-json %s: the value is not JSON; put strings in double quotes, and the argument in single ones", name)
		}
		list = append(list, values.Assignment{Name: helmPath(strings.TrimSpace(name)), Value: string(value), JSON: true})
	}
	return list, nil
}

func objectAssignments(text string) (list []values.Assignment, err error) {
	var object map[string]any
	if !json.Valid([]byte(text)) || values.NewJSONDecoder(strings.NewReader(text)).Decode(&object) != nil || len(object) == 0 {
		return nil, errors.New(`--set-json: the object is empty or not JSON; write it as in '{"replicas":2}'`)
	}
	for _, leaf := range values.Leaves(object, nil) {
		list = append(list, values.Assignment{Name: leaf.Path.Name(), Value: phrase.JSON(leaf.Value), JSON: true})
	}
	return list, nil
}
