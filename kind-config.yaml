# A development cluster. Run in this folder: kind create cluster --config kind-config.yaml. See
# docs/contribute/development.md.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
name: noteworks
containerdConfigPatches:
  # Where containerd looks for registries. Its default is a list of folders, which some versions take
  # for the name of one (containerd issue 12808).
  - |-
    [plugins."io.containerd.grpc.v1.cri".registry]
      config_path = "/etc/containerd/certs.d"
nodes:
  - role: control-plane
    # No image: each version of kind works only with its own. The charts need Kubernetes 1.30, which is the
    # default from kind 0.23 on.
    extraPortMappings:
      # http://localhost:8080 leads to the gateway's Service, which values-kind.yaml gives the node port
      # 30080.
      - {containerPort: 30080, hostPort: 8080, listenAddress: 127.0.0.1}
      # https://localhost:8443 is for an Ingress or Gateway controller with the node port 30443.
      - {containerPort: 30443, hostPort: 8443, listenAddress: 127.0.0.1}
    extraMounts:
      # containerd pulls images called localhost:5001/… from a registry beside the cluster, if there
      # is one.
      - {hostPath: tools/kind/certs.d, containerPath: /etc/containerd/certs.d, readOnly: true}
