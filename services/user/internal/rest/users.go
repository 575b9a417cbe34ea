package rest

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"noteworks.dev/services/api/gen/rest/userrest"
	"noteworks.dev/services/internal/errs"
	"noteworks.dev/services/telemetry"
	"noteworks.dev/services/user/internal/account"
	"noteworks.dev/services/user/internal/person"
	"noteworks.dev/services/user/internal/rest/call"
)

const (
	defaultLimit = 50
	maxLimit     = 100
	maxText      = 100
)

// GetMe returns the signed-in person.
func (a *API) GetMe(ctx context.Context, _ userrest.GetMeRequestObject) (userrest.GetMeResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	return userrest.GetMe200JSONResponse(a.SelfOf(call.Actor(ctx))), nil
}

// UpdateMe changes the signed-in person.
func (a *API) UpdateMe(ctx context.Context, request userrest.UpdateMeRequestObject) (userrest.UpdateMeResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me := call.Actor(ctx)
	if request.Body.NewPassword != nil {
		if err := a.AdmitAccount(ctx, me.Workspace, string(me.ID)); err != nil {
			return nil, err
		}
	}
	changed, err := a.Accounts.UpdateProfile(ctx, me, account.ProfileUpdate{
		Name: request.Body.Name, CurrentPassword: request.Body.CurrentPassword, NewPassword: request.Body.NewPassword, NotificationMail: request.Body.NotificationMail,
		Language: request.Body.Language,
	})
	if err != nil {
		return nil, err
	}
	if request.Body.NewPassword != nil {
		a.Telemetry.Log.InfoContext(ctx, "password changed", call.About(changed)...)
	}
	return userrest.UpdateMe200JSONResponse(a.SelfOf(person.Actor{Person: changed})), nil
}

// ListUsers searches the people of the workspace.
func (a *API) ListUsers(ctx context.Context, request userrest.ListUsersRequestObject) (userrest.ListUsersResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	me := call.Actor(ctx)
	q, err := queryOf(request.Params)
	if err != nil {
		return nil, err
	}
	bound := binding{workspace: me.Workspace, email: q.Email, text: q.Text, list: strings.Join(q.IDs, ",") + q.Group}
	if request.Params.Cursor != nil {
		if q.After, err = bound.parse(*request.Params.Cursor); err != nil {
			return nil, err
		}
	}
	page, err := a.Accounts.List(ctx, me, q)
	if err != nil {
		return nil, err
	}
	answer := userrest.ListUsers200JSONResponse{Items: make([]userrest.User, 0, len(page.People))}
	for _, p := range page.People {
		answer.Items = append(answer.Items, userFor(me, p))
	}
	if page.Next != nil {
		next := bound.cursor(*page.Next)
		answer.NextCursor = &next
	}
	return answer, nil
}

func queryOf(p userrest.ListUsersParams) (account.Query, error) {
	limit, err := limitOf(p.Limit)
	if err != nil {
		return account.Query{}, err
	}
	q := account.Query{Limit: limit}
	if p.Q != nil {
		q.Text = strings.TrimSpace(*p.Q)
	}
	if utf8.RuneCountInString(q.Text) > maxText {
		return q, errs.Invalid("invalid-q", "q has at most %d characters.", maxText).WithField("q")
	}
	if p.Ids != nil {
		q.IDs = strings.Split(*p.Ids, ",")
	}
	if len(q.IDs) > maxLimit || slices.ContainsFunc(q.IDs, func(id string) bool { return !call.IsID(id) }) {
		return q, errs.Invalid("invalid-user-id", "Give up to %d ids of people, separated by commas.", maxLimit).WithField("ids")
	}
	if p.Group != nil {
		if q.Group = *p.Group; !call.IsID(q.Group) {
			return q, errs.Invalid("invalid-id", "The id of a group is a UUID in lower case.").WithField("group")
		}
	}
	if p.Email == nil {
		return q, nil
	}
	q.Email, err = person.ParseEmail(*p.Email)
	return q, err
}

// limitOf returns the number of items for a page.
func limitOf(given *int) (int, error) {
	if given == nil {
		return defaultLimit, nil
	}
	if *given < 1 || *given > maxLimit {
		return 0, errs.Invalid("invalid-limit", "limit should be from 1 to %d.", maxLimit).WithField("limit")
	}
	return *given, nil
}

// DeactivateUser blocks a person from signing in.
func (a *API) DeactivateUser(ctx context.Context, request userrest.DeactivateUserRequestObject) (userrest.DeactivateUserResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if err := a.administer(ctx, request.UserId, "person deactivated", a.Accounts.Deactivate); err != nil {
		return nil, err
	}
	return userrest.DeactivateUser204Response{}, nil
}

// ReactivateUser lets a person sign in again.
func (a *API) ReactivateUser(ctx context.Context, request userrest.ReactivateUserRequestObject) (userrest.ReactivateUserResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if err := a.administer(ctx, request.UserId, "person reactivated", a.Accounts.Reactivate); err != nil {
		return nil, err
	}
	return userrest.ReactivateUser204Response{}, nil
}

// DeleteUser lets a person leave, or without a successor deletes them permanently.
func (a *API) DeleteUser(ctx context.Context, request userrest.DeleteUserRequestObject) (userrest.DeleteUserResponseObject, error) {
	_, ctx = call.Incoming(ctx)
	if next := request.Params.Successor; next != nil {
		return userrest.DeleteUser204Response{}, a.administerWith(ctx, request.UserId, "successor", *next, "person left", a.Accounts.Leave)
	}
	return userrest.DeleteUser204Response{}, a.administer(ctx, request.UserId, "person deleted", a.Accounts.Delete)
}

// administer calls do for the person with this id, and logs it as what. Only the canonical form of
// an id matches.
func (a *API) administer(ctx context.Context, id, what string, do func(context.Context, person.Actor, person.ID) error) error {
	if !call.IsID(id) {
		return person.ErrNotFound
	}
	if err := do(ctx, call.Actor(ctx), person.ID(id)); err != nil {
		return err
	}
	a.Telemetry.Log.InfoContext(ctx, what, telemetry.PersonID(id), telemetry.WorkspaceID(call.Actor(ctx).Workspace))
	return nil
}

// userFor is call.UserOf with what only those who manage people need.
func userFor(by person.Actor, p person.Person) userrest.User {
	u := call.UserOf(p)
	if by.Person.Can(person.ManagePeople) {
		u.GuestUntil, u.Leaving, u.SealedUntil = call.UnlessZero(p.GuestUntil.UTC()), call.UnlessZero(string(p.Leaving)), call.UnlessZero(p.SealedUntil.UTC())
	}
	if actions := by.Actions(p); actions != nil {
		u.Actions = &actions
	}
	return u
}
