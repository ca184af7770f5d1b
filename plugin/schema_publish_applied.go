package plugin

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/applied"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/catalog"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// managedFromAnnotation marks the ConfigMaps of managed values that were read from spec.source.
const managedFromAnnotation = "apl.io/managed-from"

// fromRepo reports whether a ConfigMap holds managed values that were published with --repo.
func fromRepo(c corev1.ConfigMap) bool {
	return c.Labels[catalog.Label] == catalog.LabelManaged && c.Annotations[managedFromAnnotation] == ""
}

// readApplied adds the managed values that apl-operator has applied for moved apps. Values with a secret are left out
// with a warning: without a repo, nothing tells whether .apl.yaml accepts it.
func (p *publication) readApplied(apps []*argocd.Application) error {
	platform, err := applied.Read(apps, nil)
	if err != nil {
		return err
	}
	scanner, err := scan.New(&config.Config{}, secret.New())
	if err != nil {
		return err
	}
	in := catalog.Input{Namespace: p.namespace}
	for r := range platform.Registry.All() {
		written, _ := platform.Get(r.ID)
		if _, moved := written.Live.InNewForm(); !moved {
			continue
		}
		doc, problem := valuesinput.Managed(platform.Read(r.ID))
		problems := []finding.Finding{problem}
		if doc != nil {
			problems = scanner.Values(r.ID, "", doc, 0)
		}
		if len(problems) > 0 {
			p.add(finding.Warning, problems[0].Rule, r.ID.String(), "managed values not published: "+problems[0].Message, "pass --repo DIR")
			continue
		}
		in.Managed = append(in.Managed, catalog.Managed{App: r.ID, Text: []byte(doc.Text())})
	}
	objects, err := catalog.Encode(in)
	for _, object := range objects {
		object.Annotations[managedFromAnnotation] = applied.Origin(platform)
	}
	p.objects, p.managed = append(p.objects, objects...), len(objects) > 0
	return err
}
