package factor

import (
	"bytes"
	"crypto/rand"
	"slices"
	"strings"

	"noteworks.dev/services/user/internal/onetime"
	"noteworks.dev/services/user/internal/postgres"
)

const (
	recoveryCodes = 10
	// recoveryLength is in characters of 5 bits. With 80 bits, a fast hash without salt is enough.
	recoveryLength = 16
)

// renewRecovery replaces the recovery codes, and returns the new ones for showing them once.
func (f Factors) renewRecovery(s *Set) []string {
	s.remove(func(one Factor) bool { return one.Kind == Recovery })
	codes := make([]string, recoveryCodes)
	for i := range codes {
		code := strings.ToLower(rand.Text()[:recoveryLength])
		codes[i] = code[:4] + "-" + code[4:8] + "-" + code[8:12] + "-" + code[12:]
		s.Factors = append(s.Factors, Factor{ID: postgres.NewID[string](), Kind: Recovery, Verifier: onetime.Hash(code), CreatedAt: f.DB.Now()})
	}
	return codes
}

// useRecovery removes the code, and reports whether it was there.
func (s *Set) useRecovery(code string) bool {
	i := slices.IndexFunc(s.Factors, func(f Factor) bool { return f.Kind == Recovery && bytes.Equal(f.Verifier, onetime.Hash(code)) })
	if i >= 0 {
		s.Factors = slices.Delete(s.Factors, i, i+1)
	}
	return i >= 0
}

// bare returns a code without the blanks, hyphens and capitals that people type.
func bare(code string) string {
	return strings.ToLower(strings.Join(strings.Fields(strings.ReplaceAll(code, "-", "")), ""))
}
