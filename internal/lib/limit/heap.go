package limit

import (
	"runtime"
	"runtime/metrics"
)

// Heap is the size of the process's heap at some moment, in bytes.
type Heap int64

// MarkHeap returns what the last garbage collection found to be in use.
func MarkHeap() Heap { return readHeap("/gc/heap/live:bytes") }

// GrewBy reports whether the process holds more than that many bytes over the mark. Only the garbage collector knows
// what is still held, so it runs before the answer is yes.
func (h Heap) GrewBy(bytes int64) bool {
	const objects = "/memory/classes/heap/objects:bytes"
	if readHeap(objects)-h <= Heap(bytes) {
		return false
	}
	runtime.GC()
	return readHeap(objects)-h > Heap(bytes)
}

func readHeap(metric string) Heap {
	samples := []metrics.Sample{{Name: metric}}
	metrics.Read(samples)
	return Heap(samples[0].Value.Uint64())
}
