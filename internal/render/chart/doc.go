// Package chart finds, downloads, loads and renders Helm charts, and computes the values that their templates see.
//
// Two fast paths give Helm less to copy while it merges values. With pruning, Helm gets a placeholder for a map or a list
// that is set in only one place. For Helm 4, the chart's defaults get no placeholders, because Helm 4 drops nulls from them
// at any depth. For an umbrella chart, Helm gets only the keys that can enable or disable a subchart while it chooses the
// subcharts, because it copies all values once for each subchart that has dependencies. That path is off if subcharts are
// nested more than three levels deep: two aliases can then share one nested chart in Helm's memory, whose defaults Helm
// merges twice.
//
// With Helm 3, the effective values come from ProcessDependenciesWithMerge. Its older ProcessDependencies loses the nulls in
// values that a chart imports from a subchart.
package chart
