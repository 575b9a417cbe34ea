//go:build linux && !race

package extract

const limitsMemory = true
