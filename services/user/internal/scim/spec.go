package scim

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/person"
)

// desired collects the state that operations give a person.
type desired struct {
	account.Spec
	// What the operations have said, unchecked.
	address, displayName, formatted string
}

// specOf applies operations to what is known of p. With whole, they describe all of the person.
func specOf(p person.Person, whole bool, operations []operation) (_ account.Spec, err error) {
	var d desired
	was := p.Provisioned
	was.UserName = cmp.Or(was.UserName, string(p.Email))
	if !whole {
		d.Provisioned = was
	}
	for _, o := range operations {
		if err := d.take(o); err != nil {
			return d.Spec, err
		}
	}
	if d.UserName == "" {
		return d.Spec, errs.Invalid("invalid-value", "userName is missing.")
	}
	d.HasEmails = was.HasEmails || d.address != ""
	address := string(p.Email)
	if address == "" || !d.HasEmails && strings.EqualFold(address, was.UserName) && isNewAddress(d.UserName, was.UserName) {
		address = d.UserName
	}
	if d.Email, err = person.ParseEmail(cmp.Or(d.address, address)); err != nil {
		return d.Spec, errs.Invalid("invalid-email", "emails, or else userName, should have an e-mail address.")
	}
	name := p.Name
	if whole || name == fullName(was) || fullName(was) == "" {
		name = cmp.Or(fullName(d.Provisioned), name)
	}
	local, _, _ := strings.Cut(string(d.Email), "@")
	d.Name = cmp.Or(person.FitName(d.displayName), person.FitName(d.formatted), name, person.FitName(local))
	return d.Spec, nil
}

// deletedPrefix is what Entra puts before the user name of a deleted person.
var deletedPrefix = regexp.MustCompile(`^[0-9a-fA-F]{32}`)

// isNewAddress reports whether a user name that replaces an address is the person's new address.
func isNewAddress(userName, was string) bool {
	_, err := person.ParseEmail(userName)
	return err == nil && !strings.EqualFold(deletedPrefix.ReplaceAllString(userName, ""), was)
}

func fullName(p person.Provisioned) person.Name {
	return person.FitName(p.GivenName + " " + p.FamilyName)
}

func (d *desired) take(o operation) (err error) {
	if into := map[string]*string{
		"displayname": &d.displayName, "name.formatted": &d.formatted, "name.givenname": &d.GivenName, "name.familyname": &d.FamilyName,
	}[o.path]; into != nil {
		*into, err = o.name()
		return err
	}
	switch o.path {
	case "username":
		d.UserName, err = o.text()
	case "externalid":
		d.ExternalID, err = o.text()
	case "name":
		return d.takeName(o)
	case "emails":
		return d.takeEmails(o)
	case "emails.value":
		if !slices.ContainsFunc(o.where, func(c Condition) bool { return c.Attribute == "type" && !strings.EqualFold(c.Value, "work") }) {
			d.address, err = o.text()
		}
	case "active":
		if active, ok := truth(o.value); ok && o.verb != remove {
			d.Active = &active
		} else if o.value != nil {
			err = errs.Invalid("invalid-value", "active should be true or false.")
		}
	}
	return err
}

func (d *desired) takeName(o operation) error {
	parts, is := o.value.(object)
	if o.verb == remove || o.value == nil {
		d.GivenName, d.FamilyName = "", ""
		return nil
	} else if !is {
		return errs.Invalid("invalid-value", "name should be an object.")
	}
	for name, value := range parts {
		if err := d.take(operation{verb: o.verb, path: "name." + strings.ToLower(name), value: value}); err != nil {
			return err
		}
	}
	return nil
}

// takeEmails takes the primary address, or else the one for work. Only a whole new list can make it another one.
func (d *desired) takeEmails(o operation) error {
	items, err := o.items()
	primary := func(item object) bool { yes, _ := truth(member(item, "primary")); return yes }
	work := func(item object) bool { return member(item, "type") == "work" }
	first := func(object) bool { return o.verb == replace && o.where == nil }
	for _, fits := range []func(object) bool{primary, work, first} {
		if at := slices.IndexFunc(items, fits); at >= 0 {
			return d.take(operation{verb: o.verb, path: "emails.value", value: member(items[at], "value")})
		}
	}
	return err
}
