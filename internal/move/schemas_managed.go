package move

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// managedFromAnnotation marks the ConfigMaps of managed values that were read from spec.source.
const managedFromAnnotation = "apl.io/managed-from"

// fromRepo reports whether a ConfigMap holds managed values that were published with --repo.
func fromRepo(c corev1.ConfigMap) bool {
	return c.Labels[catalog.Label] == catalog.LabelManaged && c.Annotations[managedFromAnnotation] == ""
}

// readApplied adds the managed values that apl-operator has applied for migrated apps. Values with a secret are left
// out with a warning: without a repo, there is no .apl.yaml that could accept the secret.
func (p *publication) readApplied(apps []*argocd.Application) error {
	platform, err := applied.Read(apps, nil)
	if err != nil {
		return err
	}
	scanner, err := scan.New(&config.Config{}, secret.New())
	if err != nil {
		return err
	}
	in := catalog.Input{Namespace: p.request.Namespace}
	for r := range platform.Registry.All() {
		written, _ := platform.Get(r.ID)
		if _, moved := written.Live.InNewForm(); !moved {
			continue
		}
		doc, problem := valuesinput.Managed(platform.Read(r.ID))
		problems := []finding.Finding{problem}
		if doc != nil {
			problems = secretsIn(scanner, r.ID, "", doc)
		}
		if len(problems) > 0 {
			p.add(finding.Warning, problems[0].Rule, r.ID.String(), "managed values not published: "+problems[0].Message, "pass --repo DIR")
			continue
		}
		in.Managed = append(in.Managed, catalog.Managed{App: r.ID, Text: []byte(doc.Text())})
	}
	objects, err := catalog.Encode(in)
	if err != nil {
		return err
	}
	for _, object := range objects {
		object.Annotations[managedFromAnnotation] = applied.Origin(platform)
	}
	p.Objects = append(p.Objects, objects...)
	p.managed = len(objects) > 0
	return nil
}

// readManaged reads the managed values and .apl.yaml of a values repo.
func (p *publication) readManaged(ctx context.Context) error {
	tree, err := p.request.Tree()
	if err != nil {
		return err
	}
	defer tree.Close()
	settings, err := tree.Config()
	if err != nil {
		return err
	}
	in := catalog.Input{Namespace: p.request.Namespace}
	in.Config, err = tree.Read(layout.ConfigFile)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("read %s: %w", layout.ConfigFile, err)
	}
	scanner, err := scan.New(settings, secret.New())
	if err != nil {
		return err
	}
	files, err := tree.Files(ctx)
	if err != nil {
		return err
	}
	for _, f := range files {
		place, ok := layout.Parse(f.Path)
		at, isValues := place.(layout.Values)
		if !ok || !isValues || f.Path != layout.ManagedFile(at.ID) {
			continue
		}
		text, err := tree.Read(f.Path)
		if err != nil {
			p.refuse(at.ID.String(), f.Path, ruleManagedUnread, err.Error(), "correct the file")
			continue
		}
		if m, ok := p.managedOf(scanner, at, text); ok {
			in.Managed = append(in.Managed, m)
		}
	}
	objects, err := catalog.Encode(in)
	if err != nil {
		return err
	}
	p.Objects = append(p.Objects, objects...)
	p.managed = true
	return nil
}

// managedOf returns the body of a managed file. It reports false for a file that was edited or holds a secret.
func (p *publication) managedOf(scanner *scan.Scanner, at layout.Values, text []byte) (catalog.Managed, bool) {
	id := at.ID
	file := layout.ManagedFile(id)
	if f, encrypted := valuesinput.Encrypted(file, text); encrypted {
		p.refuse(id.String(), file, ruleManagedUnread, f.Message, f.Next)
		return catalog.Managed{}, false
	}
	body, _, intact := valuefile.ReadManaged(text)
	if !intact {
		p.refuse(id.String(), file, ruleManagedEdited, "edited by hand, so not published", "run "+finding.Command("kubectl apl reconcile"))
		return catalog.Managed{}, false
	}
	doc, err := values.Parse(file, text) // the scan needs the header
	if err != nil {
		p.refuse(id.String(), file, ruleManagedUnread, err.Error(), "run "+finding.Command("kubectl apl reconcile"))
		return catalog.Managed{}, false
	}
	secrets := secretsIn(scanner, id, file, doc)
	p.Findings = append(p.Findings, secrets...)
	return catalog.Managed{App: id, Text: body}, len(secrets) == 0
}

// secretsIn returns the findings that would keep values out of git. Placeholders and well-known defaults do not.
func secretsIn(scanner *scan.Scanner, id app.ID, file string, doc *values.Document) []finding.Finding {
	return slices.DeleteFunc(scanner.Values(id, file, doc, 0), func(f finding.Finding) bool { return f.Severity != finding.Error })
}

func (p *publication) refuse(app, file, rule, message string, next finding.Advice) {
	p.Findings = append(p.Findings, finding.Finding{Rule: rule, Severity: finding.Error, App: app, File: file, Message: message, Next: next})
}
