// Package workflow runs the steps of a command between its flags and its report.
package workflow
