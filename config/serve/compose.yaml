# The image comes from `make package-image` and `docker load --input dist/images/noteworks-0.9.0.tar`.
services:
  noteworks:
    image: noteworks/noteworks:0.9.0
    pull_policy: never # that name on Docker Hub does not belong to this project
    # Your own. Without --url, it is at http://localhost:8080. `docker compose logs` shows the first password.
    command: [--url, "https://notes.example.com", --owner, "ann@example.com"]
    # Plain http, so only for a proxy on this machine, which serves the address above.
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["data:/data"]
    restart: unless-stopped
volumes:
  data:
