# Runs a three-node cluster with TLS, token authentication and hourly backups. Before you start it,
# follow Quorate's docs/deploy/compose.md to create the certificates, tokens and other files.
name: quorate

x-container: &container
  build: { context: .., args: { VERSION: "0.2.4" } }
  # Run as the user who owns the keys and the data directory.
  user: ${OWNER:?see docs/deploy/compose.md in the Quorate repository}
  init: true
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: { driver: local }

x-node: &node
  <<: *container
  restart: unless-stopped
  # Give the node time to hand off its leadership and its vote before it's killed.
  stop_grace_period: 15s
  # To enable continuous backups, put QUORATE_ARCHIVE, its credentials and QUORATE_ARCHIVE_KEY in
  # this file. Generate the key with age-keygen, and keep a copy somewhere else, because you can't
  # restore without it.
  env_file: [{ path: archive.env, required: false }]
  volumes: ["./config:/etc/quorate:ro", "./data:/var/lib/quorate"]
  healthcheck:
    test: >-
      NODE_EXTRA_CA_CERTS=ca.pem node -e
      "fetch('https://localhost:8101/readyz?writes=optional')
      .then(({ ok }) => process.exit(ok ? 0 : 1))"
    interval: 10s
    start_period: 5m

x-endpoints: &endpoints https://n1:8101,https://n2:8101,https://n3:8101

services:
  n1:
    <<: *node
    hostname: n1
    ports: ["127.0.0.1:8101:8101"]
    environment:
      QUORATE_DATA: /var/lib/quorate/n1
      QUORATE_ADVERTISE_HTTP: https://n1:8101
      QUORATE_ADVERTISE_CLIENT: n1:8201
  n2:
    <<: *node
    hostname: n2
    ports: ["127.0.0.1:8102:8101"]
    environment:
      QUORATE_DATA: /var/lib/quorate/n2
      QUORATE_ADVERTISE_HTTP: https://n2:8101
      QUORATE_ADVERTISE_CLIENT: n2:8201
  n3:
    <<: *node
    hostname: n3
    ports: ["127.0.0.1:8103:8101"]
    environment:
      QUORATE_DATA: /var/lib/quorate/n3
      QUORATE_ADVERTISE_HTTP: https://n3:8101
      QUORATE_ADVERTISE_CLIENT: n3:8201

  backup:
    <<: *container
    # If a backup fails, the container exits and Docker restarts it to try again.
    restart: unless-stopped
    depends_on: { n1: { condition: service_healthy } }
    volumes: ["./config/ca.pem:/etc/quorate/ca.pem:ro", "./backups:/backups"]
    secrets: [backup]
    environment:
      QUORATE_ENDPOINTS: *endpoints
      QUORATE_CA_FILE: ca.pem
      QUORATE_TOKEN_FILE: /run/secrets/backup
    entrypoint: [sh, -ec]
    command:
      - |
        while true; do
          quorate-counter backup /backups --keep 24 --keep-daily 14
          sleep 3600
        done

  # Runs any `quorate` command, including the ones you need while the nodes are down.
  cli:
    <<: *container
    profiles: [tools]
    # Work in this directory, so that relative paths mean the same thing as they do on the host and
    # the files that a command writes outlive its container.
    volumes: [".:/compose"]
    working_dir: /compose
    env_file: [{ path: archive.env, required: false }]
    environment:
      QUORATE_ENDPOINTS: *endpoints
      QUORATE_CA_FILE: config/ca.pem
      QUORATE_TOKEN_FILE: operator.token
      QUORATE_CONFIG: config/cluster.json
      # The data directory that `recover` reads and `restore` creates.
      QUORATE_DATA: ${QUORATE_DATA:-data/n1}
    command: [status]

secrets:
  backup: { file: backup.token }
