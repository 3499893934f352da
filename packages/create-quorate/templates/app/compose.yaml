# Runs a three-node cluster on a single host. Set QUORATE_SECRET and QUORATE_BOOTSTRAP_UNTIL in .env
# first, as described in the README.
x-node: &node
  build: .
  # Passes QUORATE_ARCHIVE, its key and its credentials to the nodes, if you've set them.
  env_file: .env
  environment:
    QUORATE_PEERS: peers:7100
    QUORATE_SECRET: ${QUORATE_SECRET:?set this in .env, as described in the README}
    QUORATE_BOOTSTRAP_UNTIL: ${QUORATE_BOOTSTRAP_UNTIL:?set this in .env, as described in the README}
  # Every node shares this alias, so Docker's DNS resolves it to all of their addresses.
  networks: { default: { aliases: [peers] } }
  healthcheck:
    test:
      - CMD
      - node
      - --eval
      - fetch("http://127.0.0.1:8080/readyz").then(({ ok }) => ok || process.exit(1))
    interval: 5s
    # A node that has lost its volume has to copy all the data before it's ready. `up --wait` fails
    # if that takes longer than this.
    start_period: 5m
  # Give the node time to hand off its leadership and its vote after SIGTERM.
  stop_grace_period: 20s
  restart: unless-stopped

services:
  a: { <<: *node, hostname: a, ports: ["127.0.0.1:8081:8080"], volumes: ["data-a:/data"] }
  b: { <<: *node, hostname: b, ports: ["127.0.0.1:8082:8080"], volumes: ["data-b:/data"] }
  c: { <<: *node, hostname: c, ports: ["127.0.0.1:8083:8080"], volumes: ["data-c:/data"] }

# The names have a prefix because Compose would mistake a single letter for a Windows drive.
volumes: { data-a: {}, data-b: {}, data-c: {} }
