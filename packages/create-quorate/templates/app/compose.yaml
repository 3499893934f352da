# Three nodes on one machine. QUORATE_SECRET and QUORATE_BOOTSTRAP_UNTIL come from the file .env:
# see the README.
x-node: &node
  build: .
  # For QUORATE_ARCHIVE and its credentials.
  env_file: .env
  environment:
    QUORATE_PEERS: peers:7100
    QUORATE_SECRET: ${QUORATE_SECRET:?write it to .env, as the README shows}
    QUORATE_BOOTSTRAP_UNTIL: ${QUORATE_BOOTSTRAP_UNTIL:?write it to .env, as the README shows}
  # Docker's DNS resolves this name to the addresses of all nodes.
  networks: { default: { aliases: [peers] } }
  healthcheck:
    test:
      - CMD
      - node
      - --eval
      - fetch("http://127.0.0.1:8080/readyz").then(({ ok }) => ok || process.exit(1))
    interval: 5s
    # A node that has lost its volume copies all data first. `up --wait` fails after this time.
    start_period: 5m
  # After SIGTERM, a node hands over its leadership and its vote.
  stop_grace_period: 20s
  restart: unless-stopped

services:
  a: { <<: *node, hostname: a, ports: ["127.0.0.1:8081:8080"], volumes: ["data-a:/data"] }
  b: { <<: *node, hostname: b, ports: ["127.0.0.1:8082:8080"], volumes: ["data-b:/data"] }
  c: { <<: *node, hostname: c, ports: ["127.0.0.1:8083:8080"], volumes: ["data-c:/data"] }

# Compose would take a name of one letter for a drive of Windows.
volumes: { data-a: {}, data-b: {}, data-c: {} }
