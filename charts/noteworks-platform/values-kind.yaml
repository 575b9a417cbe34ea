# Through the node port that kind-config.yaml maps to port 8080 of your machine.
global:
  baseDomain: localhost
  tracing:
    jaegerUrl: http://localhost:16686 # with kubectl port-forward
noteworks:
  gateway:
    service: {type: NodePort, nodePort: 30080}
