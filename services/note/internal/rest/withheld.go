package rest

import (
	"strconv"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/internal/auth"
	"noteworks.dev/services/note/internal/note"
)

// mayShowWithheldKey has the actor's MayShowWithheld in gin's context.
const mayShowWithheldKey = "mayShowWithheld"

// keepWithheld lets an operation show withheld text only if the note is not public, or the person has agreed.
func (a *API) keepWithheld(next noterest.StrictHandlerFunc, operation string) noterest.StrictHandlerFunc {
	return func(c *gin.Context, request any) (response any, err error) {
		_, ctx, actor := incoming(c)
		actor.MayShowWithheld = hasAgreed(c, operation)
		err = a.Trees.UnlessPublic(ctx, actor, note.ID(c.Param("id")), func(actor note.Actor) error {
			c.Set(mayShowWithheldKey, actor.MayShowWithheld)
			response, err = next(c, request)
			return err
		})
		return response, err
	}
}

// hasAgreed is also true for typing with a sign-in. That is the editor, which asks before it makes such an edit, and
// could not take it back after a refusal.
func hasAgreed(c *gin.Context, operation string) bool {
	who, _ := auth.From(c.Request.Context())
	isEditor := who.Scope == "" && (operation == "ChangeText" || operation == "MergeText")
	isAsked, _ := strconv.ParseBool(c.Query("showWithheld")) // the generated code has refused other values
	return isEditor || isAsked
}
