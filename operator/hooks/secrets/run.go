package secrets

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"time"

	typed "k8s.io/client-go/kubernetes/typed/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
)

// Run creates the Secrets that the variable SECRETS describes, in SECRETS_NAMESPACE. It
// tries for two minutes: the pod's rights and network policy may take a moment, and so may a Secret
// that another controller provides.
func Run(ctx context.Context, getenv func(string) string, logs io.Writer) error {
	var described []Description
	if err := json.Unmarshal([]byte(getenv("SECRETS")), &described); err != nil {
		return fmt.Errorf("SECRETS: %w", err)
	}
	cluster, err := ctrl.GetConfig()
	if err != nil {
		return fmt.Errorf("the cluster: %w", err)
	}
	cluster.Timeout = 10 * time.Second
	api, err := typed.NewForConfig(cluster)
	if err != nil {
		return fmt.Errorf("the cluster: %w", err)
	}
	log, end := slog.New(slog.NewJSONHandler(logs, nil)), time.Now().Add(2*time.Minute)
	for said := ""; ; {
		err := Apply(ctx, api.Secrets(getenv("SECRETS_NAMESPACE")), described)
		if err == nil {
			log.InfoContext(ctx, "the Secrets exist", slog.Int("count", len(described)))
		}
		if err == nil || time.Now().After(end) {
			return err
		}
		if err.Error() != said {
			said = err.Error()
			log.WarnContext(ctx, "waiting", slog.String("for", said))
		}
		select {
		case <-time.After(time.Second):
		case <-ctx.Done():
			return err
		}
	}
}
