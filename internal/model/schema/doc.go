// Package schema compiles a chart's values.schema.json, validates values against it, and compares schema versions. It
// works on bytes and value trees, and never loads charts or accesses the network.
//
// Results match those of Helm 3.22 and 4.3 (ValidateAgainstSchema), although Helm uses a different version of the
// jsonschema library. docs/design/charts.md lists the remaining differences. If values cannot be validated, the result
// is an *Error; they never count as valid.
package schema
