package program

import (
	"net/http"

	"noteworks.dev/services/internal/pg"
)

// ConfirmWrites applies pg.Confirming to each request that may change something.
func ConfirmWrites(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			r = r.WithContext(pg.Confirming(r.Context()))
		}
		next.ServeHTTP(w, r)
	})
}
