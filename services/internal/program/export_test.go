package program

// CollectorSeconds returns the CPU time of the garbage collector.
func CollectorSeconds() float64 { return collectorSeconds() }
