// Package check validates a values repo: its value files, Applications, manifests and settings. Run checks a whole
// repo. Application and Custom apply the same rules to single objects, for admission. The caller supplies files and
// charts; the package does not access the disk, a cluster or the network.
//
// Rules lists the rules with their default severities, which .apl.yaml can override.
//
// One mistake should give one finding. An Application's name, values files and namespace must name the same app, so the
// majority of the three decides, and the third is reported. An Application that reads a platform app's values files is
// validated as that app, so removing the label otomi.io/app turns nothing off.
//
// File names are compared after Unicode's simple case folding and NFC normalization, to find those that collide on a
// case-insensitive file system. Full case folding would wrongly equate "ß" and "ss". An unknown kind counts as namespaced if
// the object has metadata.namespace, or lies in a namespace's folder.
package check
