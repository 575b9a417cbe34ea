package controller

// `make generate` generates config/rbac/role.yaml and the roles of the operator's chart from these
// markers.
//
// There are no wildcards and no unused rights. The operator may get, create, patch and delete
// Secrets, but not list or watch them: a stolen token is useless without the names of the Secrets.

// Workspaces. Updating finalizers allows the operator to own the objects it creates.
//
// +kubebuilder:rbac:groups=noteworks.dev,resources=noteworkspaces,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=noteworks.dev,resources=noteworkspaces/status,verbs=patch
// +kubebuilder:rbac:groups=noteworks.dev,resources=noteworkspaces/finalizers,verbs=update

// Backups: the schedule creates them, and deletes old ones. An annotation records that one has run.
//
// +kubebuilder:rbac:groups=noteworks.dev,resources=noteworkspacebackups,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=noteworks.dev,resources=noteworkspacebackups/status,verbs=patch

// Objects of dedicated stacks: applied (create and patch), watched for changes and health, and
// pruned. One ConfigMap for each stack records them.
//
// +kubebuilder:rbac:groups="",resources=configmaps,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=services;serviceaccounts,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=apps,resources=deployments;statefulsets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=autoscaling,resources=horizontalpodautoscalers,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=policy,resources=poddisruptionbudgets,verbs=get;list;watch;create;patch;delete

// Passwords of stacks and owners, and the Secrets that a spec names.
//
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;create;patch;delete

// Volumes: StatefulSets claim them; the operator grows them, and deletes them with the data. Pods
// explain why a stack is not ready. Namespaces show whether they are being deleted.
//
// +kubebuilder:rbac:groups="",resources=persistentvolumeclaims,verbs=get;list;watch;patch;delete
// +kubebuilder:rbac:groups="",resources=pods,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get

// Routes of workspaces; only one of these kinds is used.
//
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=networking.k8s.io,resources=ingresses,verbs=get;list;watch;create;patch;delete

// Objects that a stack has only if other operators are installed.
//
// +kubebuilder:rbac:groups=monitoring.coreos.com,resources=podmonitors;prometheusrules,verbs=get;create;patch;delete
// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters;databases,verbs=get;create;patch;delete

// Events about workspaces.
//
// +kubebuilder:rbac:groups="";events.k8s.io,resources=events,verbs=create;patch

// In the operator's own namespace: leader election, tokens of its own service account, one for each
// stack's service, and the Jobs of backups, whose pods the CronJob describes.
//
// +kubebuilder:rbac:namespace=noteworks,groups=coordination.k8s.io,resources=leases,verbs=create
// +kubebuilder:rbac:namespace=noteworks,groups=coordination.k8s.io,resources=leases,resourceNames=noteworks-operator,verbs=get;update
// +kubebuilder:rbac:namespace=noteworks,groups="",resources=serviceaccounts/token,resourceNames=noteworks-operator,verbs=create
// +kubebuilder:rbac:namespace=noteworks,groups=batch,resources=jobs,verbs=get;list;create;patch;delete
// +kubebuilder:rbac:namespace=noteworks,groups=batch,resources=cronjobs,verbs=get
