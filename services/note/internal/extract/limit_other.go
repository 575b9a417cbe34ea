//go:build !linux || race

package extract

// Other systems do not count mapped memory as data, and the race detector maps much more than it uses.
const limitsMemory = false
