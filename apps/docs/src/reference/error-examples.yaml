# The example on the page of each error: a message of the sources, with sample values.
# A test fails if the sources no longer have its words.
QUORATE_ABORTED: aborted by the caller's signal
QUORATE_ADDRESS_IN_USE: >-
  Cannot listen on 127.0.0.1:7101 (listen): another process does.
QUORATE_APPLY_FAILED: >-
  apply of the state machine threw: unknown operation; it received the command at index 42
  ("double")
QUORATE_ARCHIVE_BEHIND: the archive s3://shop/production lacks the last 95 s of writes
QUORATE_ARCHIVE_FAILED: >-
  cannot upload to the archive s3://shop/production: fetch failed
QUORATE_ARCHIVE_GAP: >-
  the archive s3://shop/production has a gap: no moment after index 4100 and before index 9200 can
  be restored
QUORATE_ARGUMENT_INVALID: write requires a function that returns exactly one call, without options
QUORATE_BROKER_FAILED: >-
  nats://10.0.0.9:4222 carries messages of at most 65536 bytes (max_payload), this node sends up to
  1048576
QUORATE_BUSY: the previous leader has begun the call, and may still respond
QUORATE_CERTIFICATE_EXPIRED: >-
  the certificate CN=n1, in the chain of tls/n1.crt, expired on 2026-11-15T09:41:00.000Z
QUORATE_CERTIFICATE_EXPIRING: >-
  the certificate CN=n1, in the chain of tls/n1.crt, expires on 2027-01-15T09:41:00.000Z
QUORATE_CHANGE_REJECTED: n4 is a learner; n3 was not removed
QUORATE_CLOCK_AHEAD: >-
  the command rejected the call: QUORATE_CLOCK_AHEAD {"dueAt":1800090000000,"now":1800003600000}
QUORATE_CLOSED: the watch has ended
QUORATE_CLOSE_HOOK_FAILED: >-
  a hook of beforeClose has failed: Server is not running.
QUORATE_CLUSTER_CHANGED: >-
  n2 belongs to the cluster 5f0c2a9e41d7b386, but the caller began with the cluster c81e07b4a9d2635f
QUORATE_CLUSTER_MISMATCH: the node at 10.0.0.2:7101 is in cluster staging, not production
QUORATE_COMMAND_FAILED: >-
  the command shop.order threw TypeError: items is not iterable
QUORATE_COMMIT_STALLED: no entry was committed for 12000 ms
QUORATE_CONFIG_INVALID: >-
  quorate.json: must be a JSON object
QUORATE_COUNTER_RANGE: The counter is at 9007199254740991; the result would exceed ±(2^53−1). Its value is unchanged.
QUORATE_CURSOR_EXPIRED: >-
  the feed has the changes of table orders after revision 9200, but the cursor is at revision 4100
QUORATE_DATA_LOCKED: The directory /var/lib/quorate is in use by process 4711.
QUORATE_DECODE_FAILED: The input was not written by the plain codec.
QUORATE_DEMO_NODE_ENDED: n2 ended (SIGKILL) before it was ready.
QUORATE_DEMO_NO_WITNESS: >-
  Two nodes need rclone to serve their witness, but it did not start: spawn rclone ENOENT.
QUORATE_DEMO_TIMEOUT: Timed out after 20000 ms while waiting for a leader of a later term than 1.
QUORATE_DUPLICATE_ID: two processes run with the node id n2
QUORATE_FORBIDDEN: Pages of this origin are rejected.
QUORATE_INPUT_INVALID: >-
  "latest" is not a cursor of a change feed
QUORATE_INTERNAL: The request has failed with an unexpected exception.
QUORATE_INVARIANT_VIOLATED: only the worker thread loads and closes its snapshot store
QUORATE_JOB_BLOCKED: >-
  job "report" is blocked: a wrong clock has started its due time 2037-01-15T09:00:00.000Z, and the
  leader's clock now shows 2027-01-15T09:41:07.312Z
QUORATE_KEY_REUSED: the idempotency key belongs to another request
QUORATE_LOCK_LOST: >-
  lock "import": the program was killed, because it was suspended for too long
QUORATE_LOG_CORRUPT: >-
  corrupt store: the last entry has term 7, but the saved term is 5
QUORATE_LOOKUP_FAILED: the lookup of shop.internal has failed
QUORATE_MEMBERS_OUTDATED: >-
  n1 lists less than a majority of the voters, so it would bootstrap a second cluster if it lost its
  disk. No learner is promoted meanwhile
QUORATE_MEMBER_BEHIND: n3 has applied up to index 4100; index 9200 was not reached within 5000 ms
QUORATE_MEMBER_REPLACED: n3 has another disk and waits for its readmission
QUORATE_MIGRATION_BLOCKED: >-
  the breaking migration shop.splitNames needs every node, but the release of n3 lacks it
QUORATE_NODE_MISMATCH: the store belongs to node "n1", but this node is configured as "n2"
QUORATE_NOT_BOOTSTRAPPED: >-
  n4 has no data and bootstraps no cluster: a cluster exists, and has not added this node
QUORATE_NOT_DEFINED: the release of the leader has no command counters.reset; it has counters.add
QUORATE_NOT_FOUND: There is no such counter.
QUORATE_NOT_LEADER: n1 is not the leader of term 3; n2 is
QUORATE_NOT_READY: >-
  n1 is not ready: n1 was removed.
QUORATE_NOT_RESTORABLE: at this point, the cluster had imported only a part of its SQLite file
QUORATE_NO_LEADER: no leader responded in time; the call has no effect
QUORATE_NO_SNAPSHOTS: >-
  n1 keeps its whole log: it grows until the disk is full, and every start applies all of it
QUORATE_ON_ONE_DISK: >-
  n1 runs alone: an acknowledged write is on one disk until the archive has it
QUORATE_OPTIONS_INVALID: the URL of the archive must be s3://bucket/prefix, without a login.
QUORATE_OUT_OF_RANGE: >-
  Out of range: 4096 bytes from -1 on of a snapshot.
QUORATE_PAGE_CORRUPT: the database has corrupted pages, so this node runs no SQL until their repair
QUORATE_PAGE_REPAIRED: >-
  the database in data/shop is in use again. Repaired pages: 2
QUORATE_PEER_UNREACHABLE: n3 has not responded for 12000 ms
QUORATE_PLAIN_TEXT: >-
  plain TCP between the nodes: any device in that network can read and change the data
QUORATE_POISON_COMMAND: >-
  the query shop.report was retried after a node did not respond, and did not end within 1000 ms
QUORATE_PRECONDITION: >-
  The members are not as expected: the configuration index is 42.
QUORATE_PROPOSAL_DROPPED: >-
  the proposal at index 42 (term 2) was lost: that index is now committed in term 3
QUORATE_PROPOSAL_TIMEOUT: index 42 (term 3) was not committed in time; the outcome is unknown
QUORATE_RATE_LIMITED: a client with a limit of requests must send each call on its own
QUORATE_READ_TIMEOUT: the read was not confirmed and applied within 5000 ms
QUORATE_RELEASE_OUTDATED: >-
  this release lacks a breaking migration that has begun: shop.splitNames
QUORATE_REQUEST_INVALID: The content type is "text/plain", expected application/json.
QUORATE_RESPONSE_INVALID: The response contains no list of members.
QUORATE_RESULT_DISCARDED: the result of call 17 was acknowledged and is no longer kept
QUORATE_RUNS_ALONE: this node has a secret but no peers, so it shares no state and no locks
QUORATE_RUNTIME_UNSUPPORTED: >-
  a replicated database needs Node ^24.16 or >=26.1, and this is v22.13.0
QUORATE_SESSION_UNKNOWN: session 42 was closed, or was not used for too long
QUORATE_SIMULATION_FAILED: >-
  election safety does not hold after 1840.250 ms (seed 7): n1 and n3 both lead term 4
QUORATE_SLOW: >-
  the link to n3 is slow: each round trip takes 400 ms or more
QUORATE_SNAPSHOTS_DIFFER: >-
  at index 42, the snapshots of the state machine differ (n1, n3: 18 bytes with checksum 907060870;
  n2: 19 bytes with checksum 222957957). Either the states have diverged, or snapshot writes equal
  states as different bytes
QUORATE_SNAPSHOTS_NOT_COMPARED: >-
  the state of n1 is not compared with the others: its snapshot is larger than 4 MiB
QUORATE_SNAPSHOT_CORRUPT: the latest snapshot is incomplete
QUORATE_SNAPSHOT_FAILED: >-
  the state machine could not make its snapshot: Invalid string length
QUORATE_SNAPSHOT_SLOW: >-
  a snapshot of the state machine has held up the calls of n1 for 420 ms. Only a machine with
  zeroCopy can write its state in pieces
QUORATE_SNAPSHOT_STALE: The latest snapshot, at index 9200, already includes index 4100.
QUORATE_SQL_REJECTED: >-
  table() is not supported, because node:sqlite has no virtual tables in JavaScript
QUORATE_STALE_TOO_OLD: n3 may have missed commits for 2400 ms, the limit is 1000 ms
QUORATE_STATE_CORRUPT: >-
  at revision 4100, the records of n3 differ from those of n1 and n2, which agree and are a majority
QUORATE_STATE_DIVERGED: >-
  at revision 4100, the hash is 96938355a17d3fc5; the leader has 1ce3dac46c8e5961
QUORATE_STATE_FULL: the write would make the state larger than maxStateBytes (268435456)
QUORATE_STATE_INVALID: state is one definition, but must be an object of definitions by name.
QUORATE_STORAGE_FAILED: >-
  Could not open /var/lib/quorate: EACCES.
QUORATE_STORAGE_FULL: the disk of n1 has hardly any space left, or no file descriptor is free, so it takes no new commands
QUORATE_STORAGE_LOST: /data/segment-0000000001.log was deleted, moved or replaced, so this node acknowledges nothing
QUORATE_STORAGE_MISMATCH: data/shop holds the database shop.db, so it cannot hold blog.db too
QUORATE_STORAGE_REJECTED: The store belongs to node n1 of cluster shop.
QUORATE_STORE_OUTDATED: n3 ran on an older copy of its store, and has stopped
QUORATE_TLS_FAILED: The certificate of https://10.0.0.1:8101 is not accepted (CERT_HAS_EXPIRED).
QUORATE_TOO_LARGE: the writes and the result are larger than maxEffectBytes (1048576)
QUORATE_TRANSACTION_LOST: the transaction was rolled back, because the leader has changed
QUORATE_TRANSFER_ABORTED: n2 did not catch up in time to take over
QUORATE_TRANSFER_REJECTED: >-
  leadership cannot be handed to n4: it is not a voter of the configuration
QUORATE_UNAUTHENTICATED: the token is unknown, or was revoked
QUORATE_UNREACHABLE: http://127.0.0.1:8101 did not respond (ECONNREFUSED).
QUORATE_VERSION_MISMATCH: >-
  /var/lib/quorate/log.db has format version 2; this program supports version 1.
QUORATE_WAIT_TIMEOUT: not granted within 5000 ms
QUORATE_WORKER_FAILED: the files of the database's thread are missing, probably because of a bundler
QUORATE_WITNESS_UNUSABLE: >-
  the witness is unusable, so the failure of one node may stop the other: n2 lacks the option
  witness
QUORATE_WRITES_LOST: >-
  acknowledged writes are lost: this node has committed the log up to index 4100, but the leader n2
  has other entries there
