package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"noteworks.dev/operator/api/v1alpha1"
	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/claim"
	"noteworks.dev/operator/internal/condition"
	"noteworks.dev/operator/internal/health"
	"noteworks.dev/operator/internal/plan"
	"noteworks.dev/operator/internal/record"
	"noteworks.dev/operator/internal/registry"
	"noteworks.dev/operator/internal/route"
	"noteworks.dev/operator/internal/site"
	"noteworks.dev/operator/internal/transfer"
	"noteworks.dev/operator/internal/workflow"
)

// soon is the pause before a reconcile that has work to do at once.
const soon = 100 * time.Millisecond

// maxPasses is above what any reconcile needs, because each act asks for another pass at most once.
const maxPasses = 12

// stackInterval is the longest time between two checks of a dedicated stack, and so the longest
// time that a manual change lasts.
const stackInterval = 30 * time.Second

// listingInterval is the longest time between two looks at a Job that lists archives. Somebody may be waiting.
const listingInterval = 5 * time.Second

// Config are the platform's settings for all workspaces.
type Config struct {
	// Platform is the shared stack's user service. PlatformNamespace and PlatformRelease name its
	// Helm release.
	Platform registry.Stack
	// PlatformNotes is its note service.
	PlatformNotes     registry.Stack
	PlatformNamespace string
	PlatformRelease   string
	// Operator is the operator's service account as namespace/name, for messages.
	Operator string
	// Namespace is the operator's own, which has its records.
	Namespace string
	// Namespaces are those in which workspaces may be, besides that one and the platform's. Empty means all.
	Namespaces []string

	// BaseDomain is the domain above all slugs. Scheme and Port are those of public URLs; Port 0 is
	// the scheme's default.
	BaseDomain string
	Scheme     string
	Port       int
	Route      route.Config

	// Backups is false if the cluster has no NoteWorkspaceBackup.
	Backups bool
	// Rehearsal is for the status, and for early refusals. Package transfer and the charts enforce it.
	Rehearsal bool
	// BackupStore is the URL of the platform's place for archives, or empty.
	BackupStore string
	// DefaultSignUp and DefaultSchedule are for objects that say nothing about who can join, or about backups.
	// The schedule may be backup.Nightly.
	DefaultSignUp   v1alpha1.SignUp
	DefaultSchedule string
	// UsageInterval is the time between two reconciles of a workspace without changes.
	UsageInterval time.Duration
	// DeletionTimeout is how long the blocked deletion of an object with a finalizer waits before it
	// leaves the data behind. With DeletionPolicy Delete this applies only if the namespace is being
	// deleted.
	DeletionTimeout time.Duration
}

// Reconciler reconciles NoteWorkspaces. All exported fields are required.
type Reconciler struct {
	// Client may read from a cache if the cache shows the client's own writes, as with ClientOf.
	Client client.Client
	// Live reads from the API server.
	Live      client.Reader
	Registry  *registry.Client
	Stacks    workflow.Stacks
	Transfers transfer.Runner
	Events    events.EventRecorder
	Tracer    trace.Tracer
	Log       *slog.Logger
	Config    Config
	Now       func() time.Time

	platform health.Cache
	locks    sync.Map // a *sync.Mutex for each record
}

// Sites returns the way to the workspaces in their stacks.
func (r *Reconciler) Sites() site.Sites {
	return site.Sites{
		Registry: r.Registry, Client: r.Client, Platform: r.Config.Platform, PlatformNotes: r.Config.PlatformNotes,
		URL: r.Config.url, SignUpCeiling: r.Config.DefaultSignUp,
	}
}

func (r *Reconciler) router() route.Router {
	c := &r.Config
	return route.Router{
		Config: c.Route, Client: r.Client, Registry: r.Registry, BaseDomain: c.BaseDomain,
		Platform: c.Platform, PlatformNamespace: c.PlatformNamespace, PlatformRelease: c.PlatformRelease,
	}
}

func (r *Reconciler) records() record.Store {
	return record.Store{Client: r.Client, Live: r.Live, Namespace: r.Config.Namespace}
}

func (r *Reconciler) claims() claim.Claims {
	return claim.Claims{Live: r.Live, Sites: r.Sites(), Stacks: r.Stacks, Router: r.router(), Now: r.Now()}
}

func (r *Reconciler) storage() backup.Storage {
	return backup.Storage{
		Client: r.Client, Live: r.Live, Tasks: r.Transfers, Namespace: r.Config.Namespace, URL: r.Config.BackupStore,
	}
}

// url is below the platform's domain, because spec.host may have no DNS record yet.
func (c *Config) url(ws *v1alpha1.NoteWorkspace) string {
	host := ws.SlugOrName() + "." + c.BaseDomain
	if c.Port != 0 {
		host = net.JoinHostPort(host, strconv.Itoa(c.Port))
	}
	return c.Scheme + "://" + host
}

// Reconcile reconciles one NoteWorkspace and schedules the next reconcile.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (result ctrl.Result, err error) {
	ws := &v1alpha1.NoteWorkspace{}
	switch err = r.Client.Get(ctx, req.NamespacedName, ws); {
	case apierrors.IsNotFound(err), err == nil && claim.IsReleased(ws):
		result, err = r.cleanUpOrphans(ctx, req.NamespacedName)
	case err != nil:
		err = wrap("read "+req.String(), err)
	default:
		result.RequeueAfter, err = r.reconcileWorkspace(ctx, ws)
	}
	switch {
	case errors.Is(ctx.Err(), context.Canceled): // the operator stops, and the next one continues
		return ctrl.Result{}, nil
	case apierrors.IsConflict(err), errors.Is(err, errVanished): // somebody has changed the object meanwhile
		return ctrl.Result{RequeueAfter: soon}, nil
	}
	return result, err
}

var errVanished = errors.New("the object was deleted after it was read")

// vanished returns errVanished if a patch did not find its object, and otherwise err.
func vanished(err error) error {
	if apierrors.IsNotFound(err) {
		return errVanished
	}
	return err
}

// reconcileWorkspace returns the time until the next reconcile.
func (r *Reconciler) reconcileWorkspace(ctx context.Context, ws *v1alpha1.NoteWorkspace) (_ time.Duration, err error) {
	defer r.lock(ws)()
	o := r.begin(ws)
	ctx = o.report.Into(ctx)
	defer func() { o.report.End(ctx, cmp.Or(err, o.unanswered), r.Now()) }()
	if err := r.observeRecord(ctx, o); err != nil {
		return 0, err
	}
	if o.isRefused() && !o.deleted() {
		return r.refuse(ctx, o)
	}
	done, err := r.runPasses(ctx, o)
	restricted := r.restrict(ctx, o, done) // also after an error
	if err != nil {
		return 0, err
	}
	if o.deleted() {
		done.waiting.Message = withRemark(done.waiting.Message, restricted)
		return r.finalize(ctx, o, done.waiting)
	}
	ready := o.ready(done, r.Now())
	ready.Message = withRemark(ready.Message, restricted)
	ready.Message = withRemark(ready.Message, o.staysSuspended(ready))
	if o.Paused() {
		ready.Message = withRemark(ready.Message, pausedMessage)
	}
	return r.requeueAfter(o, done, ready), r.writeStatus(ctx, o, done, ready)
}

// runPasses observes, decides, acts and saves the record, until an act leaves the facts as they are.
func (r *Reconciler) runPasses(ctx context.Context, o *observation) (outcome, error) {
	for range maxPasses {
		if err := r.observe(ctx, o); err != nil {
			return outcome{}, err
		}
		done := unchanged(o)
		again, err := r.act(ctx, o, plan.Decide(o.Facts), &done)
		if err == nil && o.ownsRecord {
			err = r.records().Save(ctx, o.Record)
		}
		if err != nil || !again {
			return done, err
		}
	}
	return outcome{}, fmt.Errorf("the facts still change after %d passes", maxPasses)
}

// lock keeps the cleanup of an earlier object away from the record of ws, until its result is called.
func (r *Reconciler) lock(ws *v1alpha1.NoteWorkspace) (unlock func()) {
	found, _ := r.locks.LoadOrStore(ws.Namespace+"/"+ws.SlugOrName(), &sync.Mutex{})
	mu, _ := found.(*sync.Mutex)
	mu.Lock()
	return mu.Unlock
}

// requeueAfter grows with the time for which a problem has lasted.
func (r *Reconciler) requeueAfter(o *observation, done outcome, ready metav1.Condition) time.Duration {
	switch rec := o.Record; {
	case done.progress.Advanced:
		return soon
	case done.progress.Stalled:
	case o.Reached && rec.Recovering(), rec.Moving() && rec.Move.Step != v1alpha1.MovePreparing && !done.dataMissing():
		return time.Second // people may be waiting to write
	}
	longest := r.Config.UsageInterval
	if o.site.Dedicated || done.dataMissing() {
		longest = min(longest, stackInterval)
	}
	settled := condition.IsTrue(ready) || o.Workspace.Spec.Suspended && condition.IsTrue(done.registered)
	if settled && !done.listing && o.Record.AfterRecovery == "" {
		return jitter(longest)
	}
	if done.listing {
		longest = min(longest, listingInterval)
	}
	last := condition.Of(o.Workspace, v1alpha1.ConditionReady)
	if last.Status != ready.Status || last.Reason != ready.Reason {
		return jitter(time.Second)
	}
	return jitter(backoff(r.Now().Sub(last.LastTransitionTime.Time), longest))
}

// backoff returns the delay before the next attempt after failing for this long.
func backoff(failing, longest time.Duration) time.Duration {
	return max(time.Second, min(failing/4, longest))
}

// jitter changes d by up to a tenth, so that workspaces do not stay synchronised.
func jitter(d time.Duration) time.Duration {
	return d - d/10 + rand.N(d/5+1) //nolint:gosec // chance, not secrecy
}

func wrap(doing string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", doing, err)
}
