# The example shown on each error's page. These are real messages from the source code with sample
# values filled in, and a test fails if their wording no longer matches.
QUORATE_ABORTED: aborted by the caller's signal
QUORATE_ADDRESS_IN_USE: >-
  Can't listen on 127.0.0.1:7101 (`listen`): the address is already in use.
QUORATE_APPLY_FAILED: >-
  the state machine's `apply()` threw: unknown operation; it was given the command at index 42
  ("double")
QUORATE_ARCHIVE_BEHIND: archive "s3://shop/production" is missing the last 95 s of writes
QUORATE_ARCHIVE_FAILED: >-
  cannot upload to archive "s3://shop/production": fetch failed
QUORATE_ARCHIVE_GAP: >-
  archive "s3://shop/production" has a gap: nothing after index 4100 and before index 9200 can be
  restored
QUORATE_ARGUMENT_INVALID: >-
  `write` requires a function that returns exactly one call, with no options
QUORATE_BROKER_FAILED: >-
  nats://10.0.0.9:4222 limits messages to 65536 bytes (`max_payload`), but this node sends up to
  1048576 bytes
QUORATE_BUSY: the cache of results kept for retries is full (`maxResultBytes` is 4194304)
QUORATE_CERTIFICATE_EXPIRED: >-
  certificate CN=n1 in the chain for tls/n1.crt expired on 2026-11-15T09:41:00.000Z
QUORATE_CERTIFICATE_EXPIRING: >-
  certificate CN=n1 in the chain for tls/n1.crt expires on 2027-01-15T09:41:00.000Z
QUORATE_CHANGE_REJECTED: node "n4" is still a learner, so node "n3" wasn't removed
QUORATE_CLOCK_AHEAD: >-
  the command rejected the call: QUORATE_CLOCK_AHEAD {"dueAt":1800090000000,"now":1800003600000}
QUORATE_CLOSED: the watch ended unexpectedly
QUORATE_CLOSE_DELAYED: node "n2" is delaying its exit because it's needed for a majority
QUORATE_CLOSE_HOOK_FAILED: >-
  a `beforeClose` hook failed: Server is not running.
QUORATE_CLOSE_TIMEOUT: >-
  node "n2" has stopped, but is still waiting for its storage or transport after 11000 ms
QUORATE_CLUSTER_CHANGED: >-
  node "n2" belongs to cluster "5f0c2a9e41d7b386", but the client expected cluster
  "c81e07b4a9d2635f"
QUORATE_CLUSTER_MISMATCH: >-
  the store belongs to cluster "staging", but this node is configured for cluster "production"
QUORATE_CLUSTER_UNNAMED: >-
  node "4f2a9c1e" in this process also uses the default cluster name on the same NATS subjects, so
  the two nodes are treated as members of one cluster
QUORATE_COMMAND_FAILED: >-
  command "shop.order" threw TypeError: items is not iterable
QUORATE_COMMIT_STALLED: no entries have been committed for 12000 ms
QUORATE_CONFIG_INVALID: >-
  quorate.json: must be a JSON object
QUORATE_COUNTER_RANGE: >-
  The result would be outside the range ±(2^53−1), so the counter is unchanged at 9007199254740991.
QUORATE_CURSOR_EXPIRED: >-
  the cursor is at revision 4100, but the feed only retains changes to table "orders" after revision
  9200
QUORATE_DATA_LOCKED: Directory "/var/lib/quorate" is in use by process 4711.
QUORATE_DECODE_FAILED: The input wasn't encoded by `plainCodec`.
QUORATE_DEMO_NODE_ENDED: node "n2" exited (SIGKILL) before it was ready.
QUORATE_DEMO_NO_WITNESS: >-
  A two-node cluster needs rclone to serve its witness, but rclone failed to start: spawn rclone
  ENOENT.
QUORATE_DEMO_TIMEOUT: >-
  Timed out after 20000 ms while waiting for a leader with a term greater than 1.
QUORATE_DUPLICATE_ID: two processes are running with node ID "n2"
QUORATE_FORBIDDEN: Requests from this origin are not allowed.
QUORATE_INPUT_INVALID: >-
  "latest" is not a valid change feed cursor
QUORATE_INTERNAL: The request failed with an unexpected exception.
QUORATE_INVARIANT_VIOLATED: only the worker thread can load or close its snapshot store
QUORATE_JOB_BLOCKED: >-
  job "report" is blocked: an incorrect clock caused the run scheduled for 2037-01-15T09:00:00.000Z
  to start early (the leader's clock now reads 2027-01-15T09:41:07.312Z)
QUORATE_KEY_REUSED: this idempotency key was already used for a different request
QUORATE_LOCK_LOST: >-
  lock "import": the program was killed because it was suspended for too long
QUORATE_LOG_CORRUPT: >-
  corrupt store: the last log entry has term 7, but the saved term is only 5
QUORATE_LOOKUP_FAILED: failed to look up "shop.internal"
QUORATE_MEMBERS_OUTDATED: >-
  node "n1" doesn't list a majority of the voters, so it would bootstrap a second cluster if it lost
  its disk. Learners won't be promoted until this is fixed
QUORATE_MEMBER_BEHIND: >-
  node "n3" didn't reach index 9200 within 5000 ms; it has only applied up to index 4100
QUORATE_MEMBER_REPLACED: peer "n3" has a new data directory and is waiting to be readmitted
QUORATE_MIGRATION_BLOCKED: >-
  breaking migration "shop.splitNames" must be available on every node, but node "n3" is running a
  release without it
QUORATE_NODE_MISMATCH: the store belongs to node "n1", but this node is configured as "n2"
QUORATE_NOT_BOOTSTRAPPED: >-
  node "n4" has no data and can't bootstrap a cluster: a cluster already exists, but it hasn't added
  this node
QUORATE_NOT_DEFINED: >-
  command "counters.reset" is not defined in the leader's release (available: counters.add)
QUORATE_NOT_FOUND: The counter doesn't exist.
QUORATE_NOT_LEADER: node "n1" is not the leader; the leader in term 3 is "n2"
QUORATE_NOT_READY: >-
  Node "n1" is not ready: the node is shutting down.
QUORATE_NOT_RESTORABLE: the cluster was still importing its SQLite file at this restore point
QUORATE_NO_LEADER: no leader responded in time; the call had no effect
QUORATE_NO_SNAPSHOTS: >-
  node "n1" never compacts its log, so the log will grow until the disk is full and must be replayed
  in full on every restart
QUORATE_ON_ONE_DISK: >-
  node "n1" is running alone, so acknowledged writes are only stored on one disk until they're
  archived
QUORATE_OPTIONS_INVALID: >-
  the archive URL must have the form s3://bucket/prefix, without a username or password.
QUORATE_OUT_OF_RANGE: >-
  Out of range: 4096 bytes at snapshot offset -1.
QUORATE_PAGE_CORRUPT: >-
  the database has corrupted pages; this node can't run SQL until they are repaired
QUORATE_PAGE_REPAIRED: >-
  the database in "data/shop" is available again; pages repaired: 2
QUORATE_PEER_NEWER: >-
  peer "n2" seems to run a newer release, because it sent a type of message that this node doesn't
  know; such messages are skipped
QUORATE_PEER_UNREACHABLE: peer "n3" hasn't responded for 12000 ms
QUORATE_PLAIN_TEXT: >-
  TCP traffic between nodes is unencrypted, so any device on the network can read and modify your
  data
QUORATE_POISON_COMMAND: >-
  query "shop.report" was rejected because it exceeded the 1000 ms time limit twice while being
  retried
QUORATE_PRECONDITION: >-
  The membership doesn't match the request's precondition; the current configuration index is 42.
QUORATE_PROPOSAL_DROPPED: >-
  the proposal at index 42 (term 2) was dropped because an entry from term 3 was committed at that
  index instead
QUORATE_PROPOSAL_TIMEOUT: the call was not committed within 5000 ms; the outcome is unknown
QUORATE_RATE_LIMITED: >-
  a client with a request rate limit must send calls individually instead of bundling them
QUORATE_READ_TIMEOUT: the read wasn't confirmed and applied within 5000 ms
QUORATE_RELEASE_OUTDATED: >-
  this release is missing a breaking migration that has already started: shop.splitNames
QUORATE_REQUEST_INVALID: The content type must be application/json, but got "text/plain".
QUORATE_RESPONSE_INVALID: The response doesn't contain a member list.
QUORATE_RESULT_DISCARDED: the result of call 17 has already been acknowledged and discarded
QUORATE_RUNTIME_UNSUPPORTED: >-
  Quorate requires Node.js 26 or later, but this is Node.js 24.16.0
QUORATE_SESSION_UNKNOWN: session 42 was closed or expired due to inactivity
QUORATE_SIMULATION_FAILED: >-
  election safety does not hold after 1840.250 ms (seed 7): nodes "n1" and "n3" are both leaders in
  term 4
QUORATE_SLOW: >-
  the link to peer "n3" is slow: round trips are taking 400 ms or more
QUORATE_SNAPSHOTS_DIFFER: >-
  state machine snapshots differ between nodes at index 42 (n1, n3: 18 bytes with checksum
  907060870; n2: 19 bytes with checksum 222957957). Either the states have diverged, or `snapshot()`
  serializes the same state in different ways
QUORATE_SNAPSHOTS_NOT_COMPARED: >-
  the state on node "n1" can't be compared with the other nodes: its snapshot is larger than 4 MiB
QUORATE_SNAPSHOT_CORRUPT: the latest snapshot is incomplete
QUORATE_SNAPSHOT_FAILED: >-
  the state machine failed to take a snapshot: Invalid string length
QUORATE_SNAPSHOT_SLOW: >-
  a state machine snapshot blocked calls on node "n1" for 420 ms. Snapshots can only be written
  incrementally if the state machine sets `zeroCopy`
QUORATE_SNAPSHOT_STALE: The latest snapshot, at index 9200, already includes index 4100.
QUORATE_SQL_REJECTED: >-
  `table()` isn't supported, because node:sqlite can't define virtual tables in JavaScript
QUORATE_STALE_TOO_OLD: node "n3" may have been missing commits for 2400 ms, but the limit is 1000 ms
QUORATE_STATE_CORRUPT: >-
  at revision 4100, the records on node "n3" differ from those on n1 and n2, which agree with each
  other and form a majority
QUORATE_STATE_DIVERGED: >-
  at revision 4100, this node's state hash is 96938355a17d3fc5 but the leader's is 1ce3dac46c8e5961
QUORATE_STATE_FULL: the write would grow the state beyond `maxStateBytes` (268435456)
QUORATE_STATE_INVALID: >-
  `state` must be an object of named definitions, not a single definition.
QUORATE_STORAGE_FAILED: >-
  Could not open "/var/lib/quorate": EACCES.
QUORATE_STORAGE_FULL: >-
  node "n1" is nearly out of disk space or has run out of file descriptors, so it isn't accepting
  new commands
QUORATE_STORAGE_LOST: >-
  "/data/segment-0000000001.log" was deleted, moved or replaced, so this node has stopped
  acknowledging writes
QUORATE_STORAGE_MISMATCH: >-
  "data/shop" already holds database "shop.db", so it can't be used for "blog.db"
QUORATE_STORAGE_REJECTED: The store already belongs to node "n1" in cluster "shop".
QUORATE_STORE_OUTDATED: peer "n3" was running on an older copy of its data and has stopped
QUORATE_TLS_FAILED: >-
  The certificate presented by https://10.0.0.1:8101 isn't trusted (CERT_HAS_EXPIRED).
QUORATE_TOO_LARGE: the combined size of the writes and the result exceeds `maxEffectBytes` (1048576)
QUORATE_TRANSACTION_LOST: the transaction was rolled back because the leader changed
QUORATE_TRANSFER_ABORTED: node "n2" didn't catch up in time to take over as leader
QUORATE_TRANSFER_REJECTED: >-
  cannot transfer leadership to node "n4": it isn't a voter
QUORATE_TRANSPORT_FAILED: >-
  the transport failed: the message queue's client was shut down
QUORATE_TRANSPORT_MISMATCH: >-
  node "n1" is out of step in a transport change: "n2" sends on a transport that this node doesn't
  listen on
QUORATE_UNAUTHENTICATED: the token is unknown or has been revoked
QUORATE_UNREACHABLE: http://127.0.0.1:8101 didn't respond (ECONNREFUSED).
QUORATE_VERSION_MISMATCH: >-
  /var/lib/quorate/log.db uses format version 2, but this release supports version 1.
QUORATE_WAIT_TIMEOUT: not granted within 5000 ms
QUORATE_WORKER_FAILED: >-
  can't find the database thread's source files, probably because the package was bundled
QUORATE_WITNESS_UNUSABLE: >-
  the witness is unusable, so the cluster may stop if either node fails: node "n2" doesn't have the
  `witness` option set
QUORATE_WRITES_LOST: >-
  acknowledged writes have been lost: this node committed the log up to index 4100, but leader "n2"
  has different entries in that range
