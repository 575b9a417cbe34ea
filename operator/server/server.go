// Package server reads the operator's settings, builds its parts and runs them.
package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"time"

	"github.com/caarlos0/env/v11"
	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"go.opentelemetry.io/otel/trace"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgo "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	controllermetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"noteworks.dev/charts"
	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/controller"
	"noteworks.dev/operator/internal/metrics"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/stack"
	"noteworks.dev/operator/internal/transfer"
	"noteworks.dev/services/telemetry"
)

const (
	// leaseName is the name of the leader election lease; the operator's role names it, too.
	leaseName = "noteworks-operator"
	// grace is the time for calls in progress to finish at a stop.
	grace = 8 * time.Second
	// rpcPort is the internal port of the services in the charts.
	rpcPort = 8082
)

// Main runs the operator with the settings in environ, in the cluster of its pod or of KUBECONFIG.
func Main(ctx context.Context, environ []string, logs io.Writer) (err error) {
	cfg, err := Load(environ)
	if err != nil {
		return err
	}
	given := env.ToMap(environ)
	lookup := func(name string) (string, bool) { return given[name], given[name] != "" }
	tel, err := telemetry.New(ctx, "operator", lookup, logs)
	if err != nil {
		return err
	}
	defer func() {
		// The last spans are not worth a longer wait.
		flushing, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
		defer cancel()
		err = errors.Join(err, tel.Shutdown(flushing))
	}()
	cluster, err := ctrl.GetConfig()
	if err != nil {
		return fmt.Errorf("the cluster: %w", err)
	}
	log := slog.New(quiet{tel.Log.Handler()})
	ctrl.SetLogger(logr.FromSlogHandler(log.Handler()))
	klog.SetLogger(logr.FromSlogHandler(log.Handler()))
	s, err := New(cfg, cluster, log, tel.Tracers)
	if err != nil {
		return err
	}
	return s.Run(ctx)
}

// Server is the operator.
type Server struct{ manager manager.Manager }

// New builds the operator. It asks the cluster only for its kinds.
func New(cfg Config, cluster *rest.Config, log *slog.Logger, tracers trace.TracerProvider) (s *Server, err error) {
	s = &Server{}
	if s.manager, err = newManager(cfg, cluster, log); err != nil {
		return nil, fmt.Errorf("operator: %w", err)
	}
	api := s.manager.GetClient()
	stacks, err := newStacks(api, cfg)
	if err != nil {
		return nil, err
	}
	consistent, err := controller.ClientOf(s.manager)
	if err != nil {
		return nil, fmt.Errorf("operator: %w", err)
	}
	account := types.NamespacedName{Namespace: cfg.Namespace, Name: cfg.ServiceAccount}
	tokens := registry.NewTokens(api, account, time.Now)
	direct, err := client.New(s.manager.GetConfig(), client.Options{HTTPClient: s.manager.GetHTTPClient(), Scheme: s.manager.GetScheme(), Mapper: s.manager.GetRESTMapper()})
	if err != nil {
		return nil, fmt.Errorf("operator: %w", err)
	}
	jobs := &transfer.Jobs{Client: direct, Tokens: tokens, Config: transfer.Config{
		Template: types.NamespacedName{Namespace: cfg.Namespace, Name: cfg.BackupTemplate}, Store: cfg.BackupStore, AtOnce: cfg.BackupAtOnce,
		ReadOnly: cfg.Rehearsal,
	}}
	transport := &http.Transport{MaxIdleConns: 4 * cfg.Workers, MaxIdleConnsPerHost: cfg.Workers, IdleConnTimeout: time.Minute}
	r := &controller.Reconciler{
		Client:    consistent,
		Live:      s.manager.GetAPIReader(),
		Registry:  registry.NewClient(transport, tokens, tracers),
		Stacks:    stacks,
		Transfers: jobs,
		Events:    s.manager.GetEventRecorder("noteworks-operator"),
		Tracer:    tracers.Tracer("noteworks.dev/operator"),
		Log:       log,
		Config:    cfg.controller(),
		Now:       time.Now,
	}
	if r.Config.Backups, err = hasBackups(s.manager); err != nil {
		return nil, fmt.Errorf("operator: %w", err)
	}
	if err := r.Setup(s.manager, cfg.Workers); err != nil {
		return nil, err
	}
	if r.Config.Backups {
		b := &backup.Reconciler{
			Client: consistent, Tasks: jobs, Sites: r.Sites(), Events: r.Events, Log: log, Now: time.Now,
		}
		if err := b.Setup(s.manager); err != nil {
			return nil, err
		}
	}
	return s, s.manager.Add(operations(cfg.MetricsAddr, s.manager))
}

// hasBackups reports whether the cluster has NoteWorkspaceBackup, which is younger than NoteWorkspace.
func hasBackups(mgr manager.Manager) (bool, error) {
	_, err := mgr.GetRESTMapper().RESTMapping(v1alpha1.GroupVersion.WithKind("NoteWorkspaceBackup").GroupKind(), v1alpha1.GroupVersion.Version)
	if meta.IsNoMatchError(err) {
		return false, nil
	}
	return err == nil, err
}

// Run serves until ctx ends, and then finishes the work in progress.
func (s *Server) Run(ctx context.Context) error { return s.manager.Start(ctx) }

func newManager(cfg Config, cluster *rest.Config, log *slog.Logger) (manager.Manager, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgo.AddToScheme, gatewayv1.Install, v1alpha1.AddToScheme} {
		if err := add(scheme); err != nil {
			return nil, err
		}
	}
	cluster = rest.CopyConfig(cluster)
	cluster.QPS = -1 // the API server's priority and fairness limits requests
	cluster.UserAgent = "noteworks-operator/" + version(cfg)
	shutdownTimeout := grace
	return ctrl.NewManager(cluster, manager.Options{
		Scheme:                        scheme,
		Logger:                        logr.FromSlogHandler(log.Handler()),
		Cache:                         controller.Cache(cfg.RouteKind, cfg.Resync),
		Client:                        client.Options{Cache: &client.CacheOptions{DisableFor: controller.Uncached()}},
		LeaderElection:                cfg.LeaderElection,
		LeaderElectionID:              leaseName,
		LeaderElectionNamespace:       cfg.Namespace,
		LeaderElectionReleaseOnCancel: true, // all work has ended when Start returns
		Metrics:                       metricsserver.Options{BindAddress: "0"},
		HealthProbeBindAddress:        "0",
		GracefulShutdownTimeout:       &shutdownTimeout,
	})
}

func newStacks(api client.Client, cfg Config) (*stack.Engine, error) {
	return stack.New(api, stack.Config{
		Version:       version(cfg),
		ImageRegistry: cfg.ImageRegistry, ImageTag: cfg.ImageTag, PullPolicy: cfg.ImagePullPolicy, PullSecrets: cfg.ImagePullSecrets,
		BaseDomain: cfg.BaseDomain, Values: cfg.StackValues, Rehearsal: cfg.Rehearsal,
		OperatorNamespace: cfg.Namespace, OperatorServiceAccount: cfg.ServiceAccount,
		PlatformNamespace: cfg.PlatformNamespace, PlatformRelease: cfg.PlatformRelease,
		UpgradeAtOnce: cfg.UpgradeAtOnce, UpgradeTimeout: cfg.UpgradeTimeout,
	})
}

// version returns the platform's version: the image tag, or that of the charts in this program.
func version(cfg Config) string {
	if cfg.ImageTag != "" {
		return cfg.ImageTag
	}
	chart, err := charts.Load(charts.Umbrella)
	if err != nil {
		return "unknown" // rendering reports the error
	}
	return chart.Metadata.AppVersion
}

func (c *Config) controller() controller.Config {
	url := c.PlatformURL
	if url == "" {
		url = fmt.Sprintf("http://%s-user.%s.svc:%d", c.PlatformRelease, c.PlatformNamespace, rpcPort)
	}
	return controller.Config{
		Platform: registry.Stack{URL: url, Audience: c.PlatformAudience},
		PlatformNotes: registry.Stack{
			URL: fmt.Sprintf("http://%s-note.%s.svc:%d", c.PlatformRelease, c.PlatformNamespace, rpcPort), Audience: c.NoteAudience,
		},
		PlatformNamespace: c.PlatformNamespace,
		PlatformRelease:   c.PlatformRelease,
		Operator:          c.Namespace + "/" + c.ServiceAccount,
		Namespace:         c.Namespace,
		Namespaces:        c.Namespaces,
		BackupStore:       c.BackupStore,
		Rehearsal:         c.Rehearsal,
		DefaultSignUp:     v1alpha1.SignUp(c.DefaultSignUp),
		DefaultSchedule:   c.defaultSchedule(),
		BaseDomain:        c.BaseDomain,
		Scheme:            c.PublicScheme,
		Port:              c.PublicPort,
		Route: route.Config{
			Kind: c.RouteKind, ParentRefs: c.RouteParentRefs, OmitTimeouts: !c.RouteTimeouts,
			IngressClass: c.RouteIngressClass, TLSSecret: c.RouteTLSSecret, Annotations: c.RouteAnnotations,
		},
		UsageInterval:   c.UsageInterval,
		DeletionTimeout: c.DeletionTimeout,
	}
}

// operations serves metrics and health on their own port, on all replicas.
func operations(addr string, mgr manager.Manager) *manager.Server {
	own := prometheus.NewRegistry()
	own.MustRegister(metrics.New(mgr.GetCache()))
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(prometheus.Gatherers{controllermetrics.Registry, own}, promhttp.HandlerOpts{}))
	mux.HandleFunc("GET /livez", func(http.ResponseWriter, *http.Request) {})
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), time.Second)
		defer cancel()
		if !mgr.GetCache().WaitForCacheSync(ctx) {
			http.Error(w, "the cache is not synchronised yet", http.StatusServiceUnavailable)
		}
	})
	const headersWithin = 5 * time.Second
	shutdownTimeout := time.Second
	return &manager.Server{
		Name: "operations", ShutdownTimeout: &shutdownTimeout,
		Server: &http.Server{Addr: addr, Handler: mux, ReadHeaderTimeout: headersWithin},
	}
}
