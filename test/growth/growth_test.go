package growth

import (
	"strings"
	"testing"
	"unicode"
)

func TestAQuadraticFunctionIsNoticed(t *testing.T) {
	t.Parallel()
	quadratic := func(text string) {
		for at := 0; at < len(text); at += 100 {
			_ = strings.IndexFunc(text[at:], unicode.IsSpace)
		}
	}
	if ratio, cost := measure(quadratic, Shape{First: "a", Second: "b"}); ratio <= maxRatio {
		t.Errorf("the ratio is %.0f, at a cost of %v", ratio, cost)
	}
}
