# Overrides compose.yaml to run a two-node cluster, using the archive bucket as the witness. While
# one node is down, acknowledged writes are only stored on one disk. See Quorate's
# docs/deploy/pair.md for details.

x-node: &node # A two-node cluster can't start without an archive.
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
  # Disable the third node by assigning it to a profile that's never selected.
  n3: { profiles: [unused] }
  backup: *client
  cli: *client
