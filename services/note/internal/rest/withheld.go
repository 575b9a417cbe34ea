package rest

import (
	"strconv"

	"github.com/gin-gonic/gin"

	"noteworks.dev/services/api/gen/rest/noterest"
	"noteworks.dev/services/note/internal/note"
)

// mayShowWithheldKey has the actor's MayShowWithheld in gin's context.
const mayShowWithheldKey = "mayShowWithheld"

// keepWithheld lets an operation show withheld text only if the note is not public, or the person has agreed.
func (a *API) keepWithheld(next noterest.StrictHandlerFunc, _ string) noterest.StrictHandlerFunc {
	return func(c *gin.Context, request any) (response any, err error) {
		_, ctx, actor := incoming(c)
		actor.MayShowWithheld, _ = strconv.ParseBool(c.GetHeader("Show-Withheld")) // false without the header
		err = a.Trees.UnlessPublic(ctx, actor, note.ID(c.Param("id")), func(actor note.Actor) error {
			c.Set(mayShowWithheldKey, actor.MayShowWithheld)
			response, err = next(c, request)
			return err
		})
		return response, err
	}
}
