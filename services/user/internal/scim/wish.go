package scim

import (
	"cmp"
	"slices"
	"strings"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/person"
)

// wish is what the provider wants a person to be.
type wish struct {
	person.Provisioned
	email  person.Email
	name   person.Name
	active *bool // nil: as it is

	// What the operations have said, unchecked.
	address, displayName, formatted string
}

// wishOf applies operations to what is known of p. With whole, they describe all of the person.
func wishOf(p person.Person, whole bool, operations []operation) (w wish, err error) {
	was := p.Provisioned
	was.UserName = cmp.Or(was.UserName, string(p.Email))
	if !whole {
		w.Provisioned = was
	}
	for _, o := range operations {
		if err := w.take(o); err != nil {
			return w, err
		}
	}
	if w.UserName == "" {
		return w, errs.Invalid("invalid-value", "userName is missing.")
	}
	address := string(p.Email)
	if _, err := person.ParseEmail(w.UserName); address == "" || err == nil && strings.EqualFold(address, was.UserName) {
		address = w.UserName // it was that before, too
	}
	if w.email, err = person.ParseEmail(cmp.Or(w.address, address)); err != nil {
		return w, errs.Invalid("invalid-email", "emails, or else userName, should have an e-mail address.")
	}
	name := string(p.Name)
	if whole || name == fullName(was) || fullName(was) == "" {
		name = cmp.Or(fullName(w.Provisioned), name)
	}
	local, _, _ := strings.Cut(string(w.email), "@")
	w.name, err = person.ParseName(cmp.Or(w.displayName, w.formatted, name, local))
	return w, err
}

func fullName(p person.Provisioned) string {
	return strings.TrimSpace(p.GivenName + " " + p.FamilyName)
}

func (w *wish) take(o operation) (err error) {
	if into := map[string]*string{
		"username": &w.UserName, "externalid": &w.ExternalID, "displayname": &w.displayName,
		"name.formatted": &w.formatted, "name.givenname": &w.GivenName, "name.familyname": &w.FamilyName,
	}[o.path]; into != nil {
		*into, err = o.text()
		return err
	}
	switch o.path {
	case "name":
		return w.takeName(o)
	case "emails":
		return w.takeEmails(o)
	case "emails.value":
		if !slices.ContainsFunc(o.where, func(c Condition) bool { return c.Attribute == "type" && !strings.EqualFold(c.Value, "work") }) {
			w.address, err = o.text()
		}
	case "active":
		if active, ok := truth(o.value); ok && o.verb != remove {
			w.active = &active
		} else if o.value != nil {
			err = errs.Invalid("invalid-value", "active should be true or false.")
		}
	}
	return err
}

func (w *wish) takeName(o operation) error {
	parts, is := o.value.(object)
	if o.verb == remove || o.value == nil {
		w.GivenName, w.FamilyName = "", ""
		return nil
	} else if !is {
		return errs.Invalid("invalid-value", "name should be an object.")
	}
	for name, value := range parts {
		if err := w.take(operation{verb: o.verb, path: "name." + strings.ToLower(name), value: value}); err != nil {
			return err
		}
	}
	return nil
}

// takeEmails takes the primary address, or else the one for work. Only a whole new list can make it another one.
func (w *wish) takeEmails(o operation) error {
	items, err := o.items()
	primary := func(item object) bool { yes, _ := truth(member(item, "primary")); return yes }
	work := func(item object) bool { return member(item, "type") == "work" }
	first := func(object) bool { return o.verb == replace && o.where == nil }
	for _, fits := range []func(object) bool{primary, work, first} {
		if at := slices.IndexFunc(items, fits); at >= 0 {
			return w.take(operation{verb: o.verb, path: "emails.value", value: member(items[at], "value")})
		}
	}
	return err
}
