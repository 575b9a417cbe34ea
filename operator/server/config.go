package server

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/caarlos0/env/v11"
	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"noteworks.dev/operator/internal/backup"
	"noteworks.dev/operator/internal/route"
)

// Config are the operator's settings, which come from environment variables. An empty variable
// counts as unset. Package telemetry reads those of logs and traces.
type Config struct {
	// The operator's own identity: its tokens are for this service account, and its lease is in
	// this namespace.
	Namespace      string `env:"OPERATOR_NAMESPACE,required" should:"the namespace that the operator runs in"`
	ServiceAccount string `env:"OPERATOR_SERVICE_ACCOUNT,required" should:"the name of the operator's service account"`

	// The namespaces in which workspaces may be, besides that one and the platform's. Default: all.
	Namespaces []string `env:"NAMESPACES" should:"names of namespaces, separated by commas"`

	// The platform: the Helm release whose stack the shared workspaces use.
	PlatformRelease   string `env:"PLATFORM_RELEASE,required" should:"the name of the platform's Helm release, such as noteworks"`
	PlatformNamespace string `env:"PLATFORM_NAMESPACE,required" should:"the namespace of the platform's Helm release"`
	PlatformAudience  string `env:"PLATFORM_RPC_AUDIENCE" envDefault:"noteworks-user" should:"the platform's value of user.rpc.audience"`
	NoteAudience      string `env:"PLATFORM_NOTE_RPC_AUDIENCE" envDefault:"noteworks-note" should:"the platform's value of note.rpc.audience"`
	PlatformURL       string `env:"PLATFORM_RPC_URL" should:"the URL of the platform's user service, such as http://noteworks-user.noteworks.svc:8082"`

	// Public URLs of workspaces.
	BaseDomain   string `env:"BASE_DOMAIN,required" should:"a domain such as notes.example.org"`
	PublicScheme string `env:"PUBLIC_SCHEME" envDefault:"https" should:"http or https"`
	PublicPort   int    `env:"PUBLIC_PORT" should:"a port, or empty for the scheme's default"`

	RouteKind         string     `env:"ROUTE_KIND" envDefault:"none" should:"none, httproute or ingress"`
	RouteParentRefs   ParentRefs `env:"ROUTE_PARENT_REFS" should:"ParentReferences as JSON, such as [{\"name\":\"public\",\"namespace\":\"infra\"}]"`
	RouteTimeouts     bool       `env:"ROUTE_TIMEOUTS" envDefault:"true" should:"true or false"`
	RouteIngressClass string     `env:"ROUTE_INGRESS_CLASS" should:"the name of an IngressClass"`
	RouteAnnotations  StringMap  `env:"ROUTE_ANNOTATIONS" should:"annotations as JSON, such as {\"example.org/timeout\":\"1h\"}"`
	RouteTLSSecret    string     `env:"ROUTE_TLS_SECRET" should:"the name of a TLS Secret beside the route"`

	// Settings of dedicated stacks.
	ImageRegistry    string        `env:"IMAGE_REGISTRY" should:"a registry and path, such as registry.example.org/team"`
	ImageTag         string        `env:"IMAGE_TAG" should:"a tag"`
	ImagePullPolicy  string        `env:"IMAGE_PULL_POLICY" should:"Always, IfNotPresent or Never"`
	ImagePullSecrets []string      `env:"IMAGE_PULL_SECRETS" should:"names of Secrets, separated by commas"`
	StackValues      Values        `env:"STACK_VALUES" should:"values of the chart noteworks as YAML"`
	UpgradeAtOnce    int           `env:"UPGRADE_AT_ONCE" envDefault:"3" should:"a whole number, at least 1"`
	UpgradeTimeout   time.Duration `env:"UPGRADE_TIMEOUT" envDefault:"10m" should:"a duration above 0, such as 10m"`

	// Backups.
	BackupTemplate string `env:"BACKUP_TEMPLATE" envDefault:"noteworks-operator-backup" should:"the name of the CronJob that describes the pods of backups"`
	BackupStore    string `env:"BACKUP_STORE" should:"the URL of a bucket or folder, such as s3://backups?region=eu-central-1 or file:///backups"`
	BackupAtOnce   int    `env:"BACKUP_AT_ONCE" envDefault:"2" should:"a whole number, at least 1"`

	// Rehearsal refuses every write to backup storage, and makes each dedicated stack a rehearsal.
	Rehearsal bool `env:"REHEARSAL" should:"true or false"`

	// For workspaces whose objects say nothing.
	DefaultSignUp   string `env:"DEFAULT_SIGN_UP" should:"Open, Invite or Closed"`
	DefaultSchedule string `env:"DEFAULT_BACKUP_SCHEDULE" envDefault:"nightly" should:"nightly, none or a schedule"`

	UsageInterval   time.Duration `env:"USAGE_INTERVAL" envDefault:"1m" should:"a duration of at least 1s, such as 1m"`
	Resync          time.Duration `env:"RESYNC" envDefault:"10h" should:"a duration of at least 1m, such as 10h"`
	Workers         int           `env:"WORKERS" envDefault:"8" should:"a whole number, at least 1"`
	DeletionTimeout time.Duration `env:"DELETION_TIMEOUT" envDefault:"10m" should:"a duration above 0, such as 10m"`

	MetricsAddr    string `env:"METRICS_ADDR" envDefault:":8083" should:"an address such as :8083"`
	LeaderElection bool   `env:"LEADER_ELECTION" envDefault:"true" should:"true or false"`
}

// noSchedule is the DefaultSchedule for no backups. An empty variable would count as unset.
const noSchedule = "none"

// defaultSchedule returns "" for no backups. Nightly ones need a store.
func (c *Config) defaultSchedule() string {
	if c.DefaultSchedule == noSchedule || c.DefaultSchedule == backup.Nightly && c.BackupStore == "" {
		return ""
	}
	return c.DefaultSchedule
}

// ParentRefs are the Gateways of routes, written as JSON.
type ParentRefs []gatewayv1.ParentReference

// UnmarshalText implements encoding.TextUnmarshaler.
func (p *ParentRefs) UnmarshalText(text []byte) error {
	var refs []gatewayv1.ParentReference
	if err := yaml.UnmarshalStrict(text, &refs); err != nil {
		return err
	}
	for _, ref := range refs {
		if ref.Name == "" {
			return errors.New("a parent without a name")
		}
	}
	*p = refs
	return nil
}

// StringMap is a JSON object of strings.
type StringMap map[string]string

// UnmarshalText implements encoding.TextUnmarshaler.
func (m *StringMap) UnmarshalText(text []byte) error {
	return json.Unmarshal(text, (*map[string]string)(m))
}

// Values are a chart's values, written as YAML.
type Values map[string]any

// UnmarshalText implements encoding.TextUnmarshaler.
func (v *Values) UnmarshalText(text []byte) error {
	return yaml.Unmarshal(text, (*map[string]any)(v))
}

// Load reads the settings from environ, which has the format of os.Environ. The error names each
// wrong setting and what it should be, but never its value.
func Load(environ []string) (Config, error) {
	given := env.ToMap(environ)
	maps.DeleteFunc(given, func(_, value string) bool { return value == "" })
	var c Config
	err := env.ParseWithOptions(&c, env.Options{Environment: given})
	var several env.AggregateError
	if errors.As(err, &several) {
		return c, errors.Join(each(several.Errors, named)...)
	}
	if err != nil {
		return c, named(err)
	}
	return c, errors.Join(c.validate()...)
}

// validate checks rules that the types do not express.
func (c *Config) validate() []error {
	var all []error
	check := func(right bool, name string) {
		if !right {
			all = append(all, wrong(name, "is not valid"))
		}
	}
	domain := regexp.MustCompile(`^[a-z0-9]([a-z0-9-]*[a-z0-9])?([.][a-z0-9]([a-z0-9-]*[a-z0-9])?)*$`)
	check(domain.MatchString(c.BaseDomain), "BASE_DOMAIN")
	check(!slices.ContainsFunc(c.Namespaces, func(name string) bool { return !domain.MatchString(name) }), "NAMESPACES")
	check(slices.Contains([]string{"http", "https"}, c.PublicScheme), "PUBLIC_SCHEME")
	check(c.PublicPort >= 0 && c.PublicPort <= 65535, "PUBLIC_PORT")
	check(slices.Contains([]string{route.None, route.HTTP, route.Ingress}, c.RouteKind), "ROUTE_KIND")
	policies := []string{"", string(corev1.PullAlways), string(corev1.PullIfNotPresent), string(corev1.PullNever)}
	check(slices.Contains(policies, c.ImagePullPolicy), "IMAGE_PULL_POLICY")
	check(c.UpgradeAtOnce >= 1, "UPGRADE_AT_ONCE")
	check(c.UpgradeTimeout > 0, "UPGRADE_TIMEOUT")
	check(c.BackupStore == "" || strings.HasPrefix(c.BackupStore, "s3://") || strings.HasPrefix(c.BackupStore, "file:///"), "BACKUP_STORE")
	check(slices.Contains([]string{"", "Open", "Invite", "Closed"}, c.DefaultSignUp), "DEFAULT_SIGN_UP")
	_, notASchedule := backup.ParseSchedule(c.DefaultSchedule)
	isWord := c.DefaultSchedule == backup.Nightly || c.DefaultSchedule == noSchedule
	check(isWord || notASchedule == nil, "DEFAULT_BACKUP_SCHEDULE")
	check(c.BackupAtOnce >= 1, "BACKUP_AT_ONCE")
	check(c.UsageInterval >= time.Second, "USAGE_INTERVAL")
	check(c.Resync >= time.Minute, "RESYNC")
	check(c.Workers >= 1, "WORKERS")
	check(c.DeletionTimeout > 0, "DELETION_TIMEOUT")
	_, _, notAnAddress := net.SplitHostPort(c.MetricsAddr)
	check(notAnAddress == nil, "METRICS_ADDR")
	check(c.PlatformURL == "" || isURL(c.PlatformURL), "PLATFORM_RPC_URL")
	if c.RouteKind == route.HTTP && len(c.RouteParentRefs) == 0 {
		all = append(all, wrong("ROUTE_PARENT_REFS", "is not set, but ROUTE_KIND is httproute"))
	}
	return all
}

func isURL(s string) bool {
	u, err := url.Parse(s)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
}

// wrong returns an error that says what the setting should be.
func wrong(name, problem string) error {
	for f := range reflect.TypeFor[Config]().Fields() {
		if settingOf(f) == name {
			return fmt.Errorf("%s %s; it should be %s", name, problem, f.Tag.Get("should"))
		}
	}
	return fmt.Errorf("%s %s", name, problem)
}

// named converts an error of package env: it names the setting instead of the field, and omits the
// value.
func named(err error) error {
	var unset env.VarIsNotSetError
	if errors.As(err, &unset) {
		return wrong(unset.Key, "is not set")
	}
	var parse env.ParseError
	if !errors.As(err, &parse) {
		return err
	}
	if f, found := reflect.TypeFor[Config]().FieldByName(parse.Name); found {
		return wrong(settingOf(f), "is not valid")
	}
	return fmt.Errorf("the setting of %s is not valid", parse.Name)
}

func settingOf(f reflect.StructField) string {
	name, _, _ := strings.Cut(f.Tag.Get("env"), ",")
	return name
}

func each(all []error, do func(error) error) []error {
	out := make([]error, len(all))
	for i, e := range all {
		out[i] = do(e)
	}
	return out
}
