# Changes compose.yaml to two nodes, with the bucket of their archive as the witness.
# While one node is away, an acknowledged write is on one disk: see docs/deploy/pair.md of Quorate.

x-node: &node # A pair cannot start without its archive.
  env_file: [{ path: archive.env, required: true }]
  environment:
    QUORATE_PEERS: n1:7101,n2:7101
    QUORATE_VOTERS: "2"
    QUORATE_WITNESS: "true"

x-client: &client
  environment:
    QUORATE_ENDPOINTS: https://n1:8101,https://n2:8101

services:
  n1: *node
  n2: *node
  # Compose does not start a service whose profile is not selected.
  n3: { profiles: [unused] }
  backup: *client
  cli: *client
