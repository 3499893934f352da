# Three instances on one machine. SECRET and BOOTSTRAP_UNTIL come from the file .env: see the
# README.
x-instance: &instance
  build: .
  environment:
    PEERS: peers:7100
    SECRET: ${SECRET:?write it to .env, as the README shows}
    BOOTSTRAP_UNTIL: ${BOOTSTRAP_UNTIL:?write it to .env, as the README shows}
  # Docker's DNS answers this name with the addresses of all instances.
  networks: { default: { aliases: [peers] } }
  healthcheck:
    test:
      - CMD
      - node
      - --eval
      - fetch("http://127.0.0.1:8080/readyz").then(({ ok }) => ok || process.exit(1))
    interval: 5s
    start_period: 30s
  # After SIGTERM, an instance hands over its leadership and its vote.
  stop_grace_period: 20s
  restart: unless-stopped

services:
  a: { <<: *instance, ports: ["127.0.0.1:8081:8080"], volumes: ["a:/data"] }
  b: { <<: *instance, ports: ["127.0.0.1:8082:8080"], volumes: ["b:/data"] }
  c: { <<: *instance, ports: ["127.0.0.1:8083:8080"], volumes: ["c:/data"] }

volumes: { a: {}, b: {}, c: {} }
