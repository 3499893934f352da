# Alert rules for Prometheus. docs/reference/metrics.md describes the metrics.
groups:
  - name: quorate
    rules:
      - alert: QuorateNodeDown
        expr: up{job="quorate"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not respond to scrapes"
          description: Check that the process runs and that the token of Prometheus is valid.

      - alert: QuorateNoLeader
        expr: max by (raft_cluster) (quorate_has_leader) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.raft_cluster }} has no leader"
          description: Writes fail. Run quorate doctor.

      - alert: QuorateWritesRejected
        expr: >-
          quorate_writes_rejected == 1
          and on (raft_cluster, node_id) quorate_role{role="leader"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The leader {{ $labels.node_name }} rejects writes"
          description: A disk or a quota is full, or commits have stalled. Run quorate doctor.

      - alert: QuorateStateDiverged
        expr: quorate_state_diverged == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The state of {{ $labels.node_name }} differs from that of the leader"
          description: >-
            Run quorate doctor. If all followers report this, the corrupted state is the leader's.

      - alert: QuorateNoFailureTolerated
        expr: >-
          max by (raft_cluster) (quorate_tolerated_failures) == 0
          and max by (raft_cluster) (quorate_voters) > 2
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "One more failure stops {{ $labels.raft_cluster }}"
          description: Repair the missing node before you restart another.

      - alert: QuorateOnOneDisk
        expr: max by (raft_cluster) (quorate_on_one_disk) == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.raft_cluster }} acknowledges writes that are on one disk"
          description: >-
            Start or reconnect the second node. Until then, the loss of the leader's disk loses the
            writes that the archive lacks.

      # The condition counts too, because a leader without the option witness has no such metric.
      - alert: QuorateWitnessUnusable
        expr: >-
          group by (raft_cluster) (quorate_witness_ready == 0 and quorate_voters == 2
          or quorate_condition{code="QUORATE_WITNESS_UNUSABLE"} == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The failure of one node may stop the pair {{ $labels.raft_cluster }}"
          description: Its witness is unusable. quorate doctor names the cause.

      - alert: QuorateMemberUnhealthy
        expr: max by (raft_cluster, peer) (quorate_peer_state{state=~"silent|behind|replaced"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.peer }} is silent, behind or not readmitted"
          description: quorate status shows its last error.

      - alert: QuorateNotBootstrapped
        expr: max without (reason) (quorate_condition{code="QUORATE_NOT_BOOTSTRAPPED"}) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node_name }} has no data and bootstraps no cluster"
          description: Check that its volume is mounted. quorate doctor names the remedy.

      - alert: QuorateMembershipCondition
        expr: >-
          max by (raft_cluster, code) (quorate_condition{
          code=~"QUORATE_(CLUSTER_.+|DUPLICATE_ID|MEMBERS_OUTDATED)"
          }) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.raft_cluster }} reports {{ $labels.code }}"
          description: >-
            A node has the data of another cluster, two processes have one id, or a node lists too
            few members. quorate doctor names the node and the remedy.

      - alert: QuorateFrequentElections
        expr: max by (raft_cluster) (increase(quorate_leader_changes_total[15m])) > 5
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.raft_cluster }} changes its leader often"
          description: Compare round trips, fsync times and stalls with raft.electionTimeoutMs.

      - alert: QuorateDiskFull
        expr: quorate_disk_full == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.node_name }} is full"
          description: Free some space.

      - alert: QuorateSlowDisk
        expr: histogram_quantile(0.99, rate(quorate_fsync_duration_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node_name }} needs more than 100 ms for an fsync"
          description: Give the data directory a faster disk, or a disk of its own.

      - alert: QuorateSlowWrites
        expr: >-
          histogram_quantile(0.99,
          rate(quorate_operation_duration_seconds_bucket{operation="write"}[5m])) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Writes at {{ $labels.node_name }} take more than 500 ms"
          description: Check fsync times, round trips and queue lengths.

      - alert: QuorateStateNearQuota
        expr: max by (raft_cluster) (quorate_state_bytes / quorate_state_limit_bytes) > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The state of {{ $labels.raft_cluster }} uses more than 80 % of its quota"
          description: Delete keys, or raise stateLimits.maxStateBytes.

      - alert: QuorateSessionsNearQuota
        expr: >-
          max by (raft_cluster) (quorate_sessions / quorate_sessions_limit > 0.8
          or quorate_results_bytes / quorate_results_limit_bytes > 0.8)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            Sessions or kept results of {{ $labels.raft_cluster }} use more than 80 % of their quota
          description: Reuse clients and close them.

      - alert: QuorateCertificateExpiring
        expr: quorate_certificate_remaining_days < 14
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            The {{ $labels.use }} certificate of {{ $labels.node_name }} expires in
            {{ $value | humanize }} days
          description: Replace its files. The node loads them without a restart.

      - alert: QuorateBrokerUnreachable
        expr: quorate_broker_connected == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node_name }} cannot reach its broker"
          description: quorate status shows the last error.

      - alert: QuorateMessagesDropped
        expr: rate(quorate_messages_dropped_total[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node_name }} drops messages ({{ $labels.reason }})"
          description: Its log names the peer. Check the network to it.

      - alert: QuorateLogLinesDropped
        expr: rate(quorate_log_lines_dropped_total[5m]) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node_name }} drops log lines"
          description: Check the program that reads its standard output.

      - alert: QuorateJobFailing
        expr: >-
          max by (raft_cluster, name) (
            quorate_job_failing and on (raft_cluster, node_id) quorate_role{role="leader"} == 1
          ) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The job {{ $labels.name }} of {{ $labels.raft_cluster }} is failing"
          description: quorate jobs show names the run and its node.

      - alert: QuorateArchiveFailing
        expr: quorate_archive_failing == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node_name }} cannot use the archive"
          description: The cluster continues. quorate doctor names the cause.

      # Followers count too, because a leader without the option archive reports no lag.
      - alert: QuorateArchiveBehind
        expr: max by (raft_cluster) (quorate_archive_lag_seconds and quorate_archive_behind == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: >-
            The archive of {{ $labels.raft_cluster }} lacks the writes of the last
            {{ $value | humanizeDuration }}
          description: These writes would be lost with all machines. Run quorate doctor.

      - alert: QuorateArchiveGap
        expr: sum by (raft_cluster) (increase(quorate_archive_gaps_total[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: "The archive of {{ $labels.raft_cluster }} has a new gap"
          description: quorate archive list shows the periods that can be restored.
