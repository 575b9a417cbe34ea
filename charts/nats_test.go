package charts

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func natsContainer(r *release) corev1.Container {
	servers, _ := named[*appsv1.StatefulSet](r, "noteworks-nats")
	return servers.Spec.Template.Spec.Containers[0]
}

func natsOptions(t *testing.T, conf string) *server.Options {
	t.Helper()
	path := filepath.Join(t.TempDir(), "nats.conf")
	if err := os.WriteFile(path, []byte(conf), 0o600); err != nil {
		t.Fatal(err)
	}
	opts, err := server.ProcessConfigFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return opts
}

func TestNATSReadsAPasswordAsTheServicesSendIt(t *testing.T) {
	r := rendered(t, install{valid: true})
	config, _ := named[*corev1.ConfigMap](r, "noteworks-nats")
	t.Setenv("POD_NAME", "noteworks-nats-0")
	for _, password := range []string{"123456", "a;b", "true", "10k", `$a "b" \c #d, {e}`, "line\n", "line\r\n"} {
		t.Run(password, func(t *testing.T) {
			var references []string // Kubernetes expands those to earlier variables
			for _, e := range natsContainer(r).Env {
				if e.ValueFrom == nil {
					t.Setenv(e.Name, strings.NewReplacer(references...).Replace(e.Value))
				} else if e.ValueFrom.SecretKeyRef != nil {
					t.Setenv(e.Name, password)
					references = append(references, "$("+e.Name+")", password)
				}
			}
			for _, user := range natsOptions(t, config.Data["nats.conf"]).Users {
				if user.Password != strings.TrimRight(password, "\r\n") {
					t.Errorf("%s has the password %q", user.Username, user.Password)
				}
			}
		})
	}
}

func TestTheNATSServersReadTheirSharedPasswordUnchanged(t *testing.T) {
	t.Parallel()
	for _, password := range []string{"123456", "a;b/c d@e"} {
		secret := &corev1.Secret{
			TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "noteworks-nats-cluster"},
			Data:       map[string][]byte{"password": []byte(password)},
		}
		r := rendered(t, install{values: profiles(t)["ha"], cluster: []object{{Object: secret}}, valid: true})
		opts := natsOptions(t, secretData(r)[secret.Name]["cluster.conf"])
		sent, _ := opts.Routes[0].User.Password()
		if opts.Cluster.Password != password || sent != password {
			t.Errorf("for %q, a server expects %q and sends %q", password, opts.Cluster.Password, sent)
		}
	}
}

func TestANATSClusterIsPlainTCPAndCanWaitForItsStreams(t *testing.T) {
	t.Parallel()
	values := copied(profiles(t)["ha"])
	set(values, []string{"nats", "waitForStreams"}, true)
	r := rendered(t, install{values: values, valid: true})
	for _, service := range all[*corev1.Service](r) {
		for _, port := range service.Spec.Ports {
			if port.Name == "nats" && *port.AppProtocol != "tcp" {
				t.Errorf("%s has the protocol %s", service.Name, *port.AppProtocol)
			}
		}
	}
	if path := natsContainer(r).StartupProbe.HTTPGet.Path; path != "/healthz" {
		t.Errorf("the startup probe asks %s", path)
	}
}
