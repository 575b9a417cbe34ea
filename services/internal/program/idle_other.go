//go:build !linux

package program

func runWhenIdle([]int) {}
