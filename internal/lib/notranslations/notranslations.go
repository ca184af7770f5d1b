// Package notranslations keeps kubectl's packages, which gitops-engine imports, from loading translations at start-up.
// Loading them takes a quarter of the start-up time, and our programs never show those texts. This works because Go
// initializes packages in import path order, as far as their dependencies allow.
package notranslations

import "k8s.io/kubectl/pkg/util/i18n"

var _ = i18n.SetLoadTranslationsFunc(func() error { return nil }) // if this runs too late, start-up is only slower
