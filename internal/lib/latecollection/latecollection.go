// Package latecollection turns off the garbage collector while the program's packages are initialized, unless GOGC is set. Three
// collections of the tiny heap would take a fifth of the start-up time, in the plugin and in each of its workers. The program must
// call debug.SetGCPercent when it starts. Go initializes packages in import path order, as far as their dependencies allow.
package latecollection

import (
	"os"
	"runtime/debug"
)

var _ = turnOff()

func turnOff() bool {
	_, isChosen := os.LookupEnv("GOGC")
	if !isChosen {
		debug.SetGCPercent(-1)
	}
	return !isChosen
}
