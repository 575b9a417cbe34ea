package admission

import (
	"slices"

	"noteworks.dev/services/user/internal/person"
)

// SignUp says who can join.
type SignUp string

// The values of SignUp, from the most open to the strictest.
const (
	// Open admits anybody, or the verified addresses of some domains.
	Open SignUp = "open"
	// Unchosen holds until somebody chooses. Resolve says what it means.
	Unchosen SignUp = "unchosen"
	// Provider admits invited people, and those of the identity provider.
	Provider SignUp = "provider"
	Invited  SignUp = "invitation"
	Closed   SignUp = "closed"
)

// strictness is negative for an unknown value.
func (s SignUp) strictness() int {
	return slices.Index([]SignUp{Open, Unchosen, Provider, Invited, Closed}, s)
}

// Valid reports whether s is one of the constants.
func (s SignUp) Valid() bool { return s.strictness() >= 0 }

// Rules are a workspace's rules for joining.
type Rules struct {
	SignUp SignUp
	// EmailDomains limit Open to these domains, in their ASCII form; empty means all.
	EmailDomains []string
}

// Same reports whether both rules are equal. Their domains must be sorted.
func (r Rules) Same(other Rules) bool {
	return r.SignUp == other.SignUp && slices.Equal(r.EmailDomains, other.EmailDomains)
}

// Resolve returns the rules in effect. Without a choice, only a local workspace is open.
func (r Rules) Resolve(local bool) Rules {
	switch {
	case r.SignUp != Unchosen:
		return r
	case local:
		return Rules{SignUp: Open}
	}
	return Rules{SignUp: Provider}
}

// AdmitsAnybody reports whether r is Open without domains.
func (r Rules) AdmitsAnybody() bool { return r.SignUp == Open && !r.byDomain() }

func (r Rules) byDomain() bool { return r.SignUp == Open && len(r.EmailDomains) > 0 }

// Allows reports whether an address needs no invitation once it is verified. A subdomain is a different
// domain.
func (r Rules) Allows(address person.Email) bool {
	return r.AdmitsAnybody() || r.byDomain() && slices.Contains(r.EmailDomains, address.Domain())
}

// AtMost returns the stricter of r and a ceiling, which may be empty.
func (r Rules) AtMost(ceiling SignUp) Rules {
	if ceiling.strictness() > r.SignUp.strictness() {
		return Rules{SignUp: ceiling}
	}
	return r
}

// Stricter returns rules that admit only people whom both r and other admit. A rule for domains is a
// choice, so it replaces Unchosen.
func (r Rules) Stricter(other Rules) Rules {
	switch {
	case other.byDomain() && !r.byDomain():
		return other.Stricter(r)
	case !r.byDomain(), other.SignUp == Closed:
		return r.AtMost(other.SignUp)
	case other.AdmitsAnybody(), other.SignUp == Unchosen:
		return r
	}
	common := slices.DeleteFunc(slices.Clone(r.EmailDomains), func(domain string) bool {
		return !other.byDomain() || !slices.Contains(other.EmailDomains, domain)
	})
	if len(common) == 0 {
		return Rules{SignUp: Invited}
	}
	return Rules{SignUp: Open, EmailDomains: common}
}

// anybody is the stored name of Open without domains. Stored as "open", that rule was the default of
// earlier releases, and so is Unchosen.
const anybody = "anybody"

// StoredName returns the name of r.SignUp in archives and in the operator's records.
func (r Rules) StoredName() string {
	switch {
	case r.AdmitsAnybody():
		return anybody
	case r.SignUp == Unchosen:
		return string(Open)
	}
	return string(r.SignUp)
}

// FromStored reverses StoredName. The result is not checked.
func FromStored(name string, domains []string) Rules {
	r := Rules{SignUp: SignUp(name), EmailDomains: domains}
	switch {
	case name == anybody:
		r.SignUp = Open
	case r.AdmitsAnybody():
		r.SignUp = Unchosen
	}
	return r
}
