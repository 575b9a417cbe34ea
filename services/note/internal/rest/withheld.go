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

// hasAgreed is true by default for typing with a sign-in, because a page of 0.7.0 could not ask after a refusal.
func hasAgreed(c *gin.Context, operation string) bool {
	if agrees, err := strconv.ParseBool(c.GetHeader("Show-Withheld")); err == nil {
		return agrees
	}
	who, _ := auth.From(c.Request.Context())
	return who.Scope == "" && (operation == "ChangeText" || operation == "MergeText")
}
