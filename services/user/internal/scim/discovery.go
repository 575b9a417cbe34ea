package scim

import (
	"context"
	"maps"
)

func configuration(_ context.Context, r request) (object, error) {
	no := object{"supported": false}
	return object{
		"schemas": []string{coreSchema + "ServiceProviderConfig"},
		"patch":   object{"supported": true}, "filter": object{"supported": true, "maxResults": maxResults},
		"bulk": object{"supported": false, "maxOperations": 0, "maxPayloadSize": 0}, "changePassword": no, "sort": no, "etag": no,
		"authenticationSchemes": []object{{"type": "oauthbearertoken", "name": "Bearer token", "description": "The workspace's owner creates it in Settings."}},
		"meta":                  object{"resourceType": "ServiceProviderConfig", "location": r.base + "/ServiceProviderConfig"},
	}, nil
}

func resourceTypes(_ context.Context, r request) (object, error) {
	of := func(name string) object {
		return r.resource("ResourceType", name, object{"name": name, "endpoint": "/" + name + "s", "schema": coreSchema + name})
	}
	return r.oneOrAll(of("User"), of("Group"))
}

func schemas(_ context.Context, r request) (object, error) {
	of := func(name string, attributes ...object) object {
		return r.resource("Schema", coreSchema+name, object{"name": name, "attributes": attributes})
	}
	key, boolean := object{"required": true, "uniqueness": "server"}, object{"type": "boolean"}
	parts := func(many bool, all ...object) object {
		return object{"type": "complex", "multiValued": many, "subAttributes": all}
	}
	return r.oneOrAll(
		of("User", attribute("userName", key), attribute("displayName", nil), attribute("active", boolean),
			attribute("name", parts(false, attribute("formatted", nil), attribute("givenName", nil), attribute("familyName", nil))),
			attribute("emails", parts(true, attribute("value", nil), attribute("type", object{"canonicalValues": []string{"work"}}), attribute("primary", boolean)))),
		of("Group", attribute("displayName", key),
			attribute("members", parts(true, attribute("value", object{"mutability": "immutable"}), attribute("display", object{"mutability": "readOnly"})))))
}

// attribute describes an optional text, unless unusual says otherwise.
func attribute(name string, unusual object) object {
	a := object{
		"name": name, "type": "string", "multiValued": false, "required": false, "caseExact": false, "mutability": "readWrite", "returned": "default", "uniqueness": "none",
	}
	maps.Copy(a, unusual)
	return a
}

// oneOrAll returns the resource that the path names, or else a list.
func (r request) oneOrAll(all ...object) (object, error) {
	if r.id == "" {
		return list(all, len(all), 0), nil
	}
	for _, one := range all {
		if one["id"] == r.id {
			return one, nil
		}
	}
	return nil, errNothing
}
