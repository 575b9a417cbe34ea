package scim

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/internal/httpserver"
	"noteworks.dev/services/internal/problem"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/tenant"
)

const (
	coreSchema    = "urn:ietf:params:scim:schemas:core:2.0:"
	messageSchema = "urn:ietf:params:scim:api:messages:2.0:"
)

// object is a JSON object, in a request or an answer.
type object = map[string]any

// request is a request with a valid token.
type request struct {
	*http.Request
	in   tenant.ID
	base string // the address of Path
	id   string // the last part of the path, if it names a resource
}

// Serve answers a request for a path below Path. address is that of the workspace.
func (s *Service) Serve(w http.ResponseWriter, r *http.Request, in tenant.ID, address string) {
	answer, err := s.answer(request{Request: r, in: in, base: address + Path})
	switch meta, _ := answer["meta"].(object); {
	case err != nil:
		Fail(w, r, err)
	case answer == nil:
		w.WriteHeader(http.StatusNoContent)
	case r.Method == http.MethodPost:
		location, _ := meta["location"].(string)
		w.Header().Set("Location", location)
		write(w, http.StatusCreated, answer)
	default:
		write(w, http.StatusOK, answer)
	}
}

func (s *Service) answer(r request) (object, error) {
	token, _ := auth.Bearer(r.Header) // without one, verify says what is needed
	if err := s.verify(r.Context(), r.in, token); err != nil {
		return nil, err
	}
	route, id, _ := strings.Cut(strings.Trim(strings.TrimPrefix(r.URL.Path, Path), "/"), "/")
	if route != "" {
		route = strings.ToUpper(route[:1]) + route[1:] // some ask for users
	}
	if parsed, err := uuid.Parse(id); err == nil {
		id = parsed.String()
	} else if id != "" && (route == "Users" || route == "Groups") {
		return nil, errNothing
	}
	if r.id = id; id != "" {
		route += "/{id}"
	}
	methods, known := s.routes()[route]
	if !known {
		return nil, errNothing
	}
	httpserver.SetRoute(r.Request, Path+"/"+route)
	if do := methods[r.Method]; do != nil {
		return do(r.Context(), r)
	}
	return nil, errs.New(errs.KindMethodNotAllowed, "method-not-allowed", "This method is not possible here.")
}

type methods map[string]func(context.Context, request) (object, error)

func (s *Service) routes() map[string]methods {
	return map[string]methods{
		"Users":                 {"GET": s.listUsers, "POST": s.createUser},
		"Users/{id}":            {"GET": s.getUser, "PUT": s.changeUser, "PATCH": s.changeUser, "DELETE": s.deleteUser},
		"Groups":                {"GET": s.listGroups, "POST": s.createGroup},
		"Groups/{id}":           {"GET": s.getGroup, "PUT": s.changeGroup, "PATCH": s.changeGroup, "DELETE": s.deleteGroup},
		"ServiceProviderConfig": {"GET": configuration},
		"ResourceTypes":         {"GET": resourceTypes},
		"ResourceTypes/{id}":    {"GET": resourceTypes},
		"Schemas":               {"GET": schemas},
		"Schemas/{id}":          {"GET": schemas},
	}
}

var errNothing = errs.NotFound("not-found", "There is nothing at this address.")

// Fail answers with an error in the protocol's form.
func Fail(w http.ResponseWriter, r *http.Request, err error) {
	e := problem.Public(w, r, err)
	body := object{"schemas": []string{messageSchema + "Error"}, "status": strconv.Itoa(e.Kind.Status()), "detail": cmp.Or(e.Detail, e.Code)}
	kind := map[string]string{
		"email-taken": "uniqueness", "group-name-taken": "uniqueness", "invalid-json": "invalidSyntax", "invalid-filter": "invalidFilter", "invalid-path": "invalidPath",
	}[e.Code]
	if kind != "" || e.Kind == errs.KindInvalid {
		body["scimType"] = cmp.Or(kind, "invalidValue")
	}
	write(w, e.Kind.Status(), body)
}

func write(w http.ResponseWriter, status int, body object) {
	w.Header().Set("Content-Type", "application/scim+json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // fails only if the client has disconnected
}

// resource completes the attributes of a resource. It leaves out those that are empty, or that the request does not want.
func (r request) resource(kind, id string, attributes object) object {
	for name, value := range attributes {
		if value == "" || !r.wants(name) {
			delete(attributes, name)
		}
	}
	attributes["schemas"], attributes["id"] = []string{coreSchema + kind}, id
	attributes["meta"] = object{"resourceType": kind, "location": r.base + "/" + kind + "s/" + id}
	return attributes
}

// wants reports whether the answer is to have an attribute.
func (r request) wants(attribute string) bool {
	names := func(parameter string) (given, found bool) {
		list := r.URL.Query().Get(parameter)
		for one := range strings.SplitSeq(list, ",") {
			one, _, _ = strings.Cut(one, "[")
			name, _, _ := strings.Cut(strings.TrimSpace(one[strings.LastIndex(one, ":")+1:]), ".")
			found = found || strings.EqualFold(name, attribute)
		}
		return list != "", found
	}
	some, among := names("attributes")
	_, excluded := names("excludedAttributes")
	return (!some || among) && !excluded
}

func list(resources []object, total, offset int) object {
	return object{
		"schemas": []string{messageSchema + "ListResponse"}, "totalResults": total, "startIndex": offset + 1, "itemsPerPage": len(resources),
		"Resources": append([]object{}, resources...),
	}
}

// actor is the identity provider, for the use cases.
func (r request) actor() person.Actor {
	return person.Actor{Person: person.Person{Workspace: r.in}, Credential: person.BySCIM}
}
