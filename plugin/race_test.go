//go:build race

package plugin_test

// raceDetector reports whether this is a build with the race detector.
const raceDetector = true
