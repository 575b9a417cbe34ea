package factor

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"slices"
	"strings"
)

const (
	recoveryCodes = 10
	// recoveryLength is in characters of 5 bits. With 80 bits, a fast hash without salt is enough.
	recoveryLength = 16
)

// renewRecovery replaces the recovery codes, and returns the new ones for showing them once.
func (f *Factors) renewRecovery(s *Set) ([]string, error) {
	s.remove(func(one Factor) bool { return one.Kind == Recovery })
	codes := make([]string, recoveryCodes)
	for i := range codes {
		id, err := f.cfg.NewID()
		if err != nil {
			return nil, err
		}
		code := strings.ToLower(rand.Text()[:recoveryLength])
		codes[i] = code[:4] + "-" + code[4:8] + "-" + code[8:12] + "-" + code[12:]
		s.Factors = append(s.Factors, Factor{ID: id, Kind: Recovery, Verifier: hashOf(code), CreatedAt: f.cfg.Now()})
	}
	return codes, nil
}

// useRecovery removes the code, and reports whether it was there.
func (s *Set) useRecovery(code string) bool {
	i := slices.IndexFunc(s.Factors, func(f Factor) bool { return f.Kind == Recovery && bytes.Equal(f.Verifier, hashOf(code)) })
	if i >= 0 {
		s.Factors = slices.Delete(s.Factors, i, i+1)
	}
	return i >= 0
}

func hashOf(code string) []byte {
	sum := sha256.Sum256([]byte(code))
	return sum[:]
}

// bare returns a code without the blanks, hyphens and capitals that people type.
func bare(code string) string {
	return strings.ToLower(strings.Join(strings.Fields(strings.ReplaceAll(code, "-", "")), ""))
}
