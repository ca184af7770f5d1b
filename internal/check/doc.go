// Package check validates a values repo: its value files, Applications, manifests and settings. Run checks a whole
// repo. Application and Custom apply the same rules to single objects, for admission. The caller supplies files and
// charts; the package does not access the disk, a cluster or the network.
//
// Rules lists the rules with their default severities, which .apl.yaml can override.
package check
