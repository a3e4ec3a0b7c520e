# Put server.p12 (see docs/operations/security.md) beside this file and its password into .env:
#   TLS_PASSWORD=...
# The first start needs a user:
#   docker compose run --rm --entrypoint /opt/phenixdb/phenix phenixdb \
#     sql /var/lib/phenixdb/data -e "CREATE USER admin PASSWORD '...' SUPERUSER"
services:
  phenixdb:
    image: phenixdb:0.5.0
    build:
      context: ../../target
      dockerfile: ../packaging/docker/Dockerfile
    command: ["--host", "0.0.0.0", "--tls-keystore", "/run/secrets/keystore", "--log-json"]
    environment:
      PHENIX_TLS_KEYSTORE_PASSWORD: ${TLS_PASSWORD:?set it in .env}
    secrets: [keystore]
    ports: ["127.0.0.1:8765:8765"]
    volumes: ["data:/var/lib/phenixdb"]
    stop_grace_period: 60s
    restart: unless-stopped
    read_only: true
    tmpfs: ["/tmp:exec"] # Native libraries are unpacked there; Docker's default is noexec.
    healthcheck:
      test: ["CMD", "curl", "--fail", "--silent", "--insecure", "https://127.0.0.1:8765/health/ready"]
      interval: 10s
      start_period: 30s
secrets:
  keystore:
    file: ./server.p12
volumes:
  data:
