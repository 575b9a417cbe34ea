package program

import (
	"net/http"
	"slices"

	"noteworks.dev/services/internal/pg"
)

// ConfirmWrites applies pg.Confirming to each request that may change something. reading has the paths at which a POST
// only reads, and so must not wait for a replica.
func ConfirmWrites(next http.Handler, reading ...string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead && !slices.Contains(reading, r.URL.Path) {
			r = r.WithContext(pg.Confirming(r.Context()))
		}
		next.ServeHTTP(w, r)
	})
}
