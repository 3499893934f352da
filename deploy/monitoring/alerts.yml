# Prometheus alerting rules for Quorate. See docs/reference/metrics.md for the metrics they use.
groups:
  - name: quorate
    rules:
      - alert: QuorateNodeDown
        expr: up{job="quorate"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} isn't responding to scrapes"
          description: Check that the node is running and that Prometheus has a valid token.

      - alert: QuorateNoLeader
        expr: max by (raft_cluster) (quorate_has_leader) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "Cluster {{ $labels.raft_cluster }} has no leader"
          description: >-
            Writes will fail until a leader is elected. Run `quorate doctor` to find out why.

      - alert: QuorateWritesRejected
        expr: >-
          quorate_writes_rejected == 1
          and on (raft_cluster, node_id) quorate_role{role="leader"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Leader {{ $labels.node_name }} is rejecting writes"
          description: >-
            A disk is full, a quota has been reached, or commits have stalled. Run `quorate doctor`
            to find out which.

      - alert: QuorateStateMachineStalled
        expr: quorate_condition{code="QUORATE_SLOW", reason="stateMachine"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Node {{ $labels.node_name }} isn't applying committed entries in time"
          description: >-
            Calls to this node are timing out. Find out what its state machine is waiting for, or
            restart it.

      - alert: QuorateStateDiverged
        expr: quorate_state_diverged == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Node {{ $labels.node_name }}'s state has diverged from the leader's"
          description: >-
            Run `quorate doctor`. If every follower reports this, it's the leader's state that is
            corrupt.

      - alert: QuorateNoFailureTolerated
        expr: >-
          max by (raft_cluster) (quorate_tolerated_failures) == 0
          and max by (raft_cluster) (quorate_voters) > 2
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Cluster {{ $labels.raft_cluster }} will lose quorum if another node fails"
          description: Bring the missing node back before you restart any others.

      - alert: QuorateOnOneDisk
        expr: max by (raft_cluster) (quorate_on_one_disk) == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: >-
            Cluster {{ $labels.raft_cluster }} is acknowledging writes that are only on one disk
          description: >-
            Start or reconnect the second node. Until you do, losing the leader's disk would lose
            any writes that haven't reached the archive.

      # Also check the condition, because a leader that doesn't have the `witness` option set won't
      # report quorate_witness_ready.
      - alert: QuorateWitnessUnusable
        expr: >-
          group by (raft_cluster) (quorate_witness_ready == 0 and quorate_voters == 2
          or quorate_condition{code="QUORATE_WITNESS_UNUSABLE"} == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Two-node cluster {{ $labels.raft_cluster }} may not be able to fail over"
          description: >-
            The witness is unusable, so losing one node could stop the cluster. Run `quorate doctor`
            to find out why.

      - alert: QuorateMemberUnhealthy
        expr: max by (raft_cluster, peer) (quorate_peer_state{state=~"silent|behind|replaced"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.peer }} is unresponsive, lagging or waiting to be readmitted"
          description: Run `quorate status` to see the node's last error.

      - alert: QuorateNotBootstrapped
        expr: max without (reason) (quorate_condition{code="QUORATE_NOT_BOOTSTRAPPED"}) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Node {{ $labels.node_name }} has no data and won't bootstrap a cluster"
          description: >-
            Check that the node's data volume is mounted, then run `quorate doctor` for a suggested
            fix.

      - alert: QuorateMembershipCondition
        expr: >-
          max by (raft_cluster, code) (quorate_condition{
          code=~"QUORATE_(CLUSTER_.+|DUPLICATE_ID|MEMBERS_OUTDATED)"
          }) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ $labels.raft_cluster }} is reporting {{ $labels.code }}"
          description: >-
            A node has data from a different cluster, two processes share a node ID, or a node's
            member list is incomplete. Run `quorate doctor` to identify the node and get a suggested
            fix.

      - alert: QuorateFrequentElections
        expr: max by (raft_cluster) (increase(quorate_leader_changes_total[15m])) > 5
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ $labels.raft_cluster }} is changing leaders frequently"
          description: >-
            Check whether round-trip times, fsync latency or process stalls are approaching
            `raft.electionTimeoutMs`.

      - alert: QuorateDiskFull
        expr: quorate_disk_full == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Node {{ $labels.node_name }} is out of disk space"
          description: Free up space on the disk that holds the node's data directory.

      - alert: QuorateSlowDisk
        expr: histogram_quantile(0.99, rate(quorate_fsync_duration_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "p99 fsync latency on node {{ $labels.node_name }} is above 100 ms"
          description: Move the data directory to a faster or dedicated disk.

      - alert: QuorateSlowWrites
        expr: >-
          histogram_quantile(0.99,
          rate(quorate_operation_duration_seconds_bucket{operation="write"}[5m])) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "p99 write latency on node {{ $labels.node_name }} is above 500 ms"
          description: Check fsync latency, round-trip times and queue lengths.

      - alert: QuorateStateNearQuota
        expr: max by (raft_cluster) (quorate_state_bytes / quorate_state_limit_bytes) > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ $labels.raft_cluster }} has used more than 80% of its state quota"
          description: Delete some keys or increase `stateLimits.maxStateBytes`.

      - alert: QuorateSessionsNearQuota
        expr: >-
          max by (raft_cluster) (quorate_sessions / quorate_sessions_limit > 0.8
          or quorate_results_bytes / quorate_results_limit_bytes > 0.8)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            Cluster {{ $labels.raft_cluster }} has used more than 80% of its quota for sessions or
            stored results
          description: Reuse client instances, and close them when you're done with them.

      - alert: QuorateCertificateExpiring
        expr: quorate_certificate_remaining_days < 14
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            The {{ $labels.use }} certificate on node {{ $labels.node_name }} expires in
            {{ $value | humanize }} days
          description: Replace the certificate files. The node will reload them without a restart.

      - alert: QuorateBrokerUnreachable
        expr: quorate_broker_connected == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Node {{ $labels.node_name }} can't reach its message broker"
          description: Run `quorate status` to see the last error.

      - alert: QuorateMessagesDropped
        expr: rate(quorate_messages_dropped_total[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.node_name }} is dropping messages ({{ $labels.reason }})"
          description: >-
            Look in the node's logs to see which peer is affected, then check the network between
            them.

      - alert: QuorateLogLinesDropped
        expr: rate(quorate_log_lines_dropped_total[5m]) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.node_name }} is dropping log lines"
          description: Check that the process reading the node's stdout is keeping up.

      - alert: QuorateJobFailing
        expr: >-
          max by (raft_cluster, name) (
            quorate_job_failing and on (raft_cluster, node_id) quorate_role{role="leader"} == 1
          ) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Job {{ $labels.name }} is failing in cluster {{ $labels.raft_cluster }}"
          description: Run `quorate jobs show` to see which run failed and on which node.

      - alert: QuorateArchiveFailing
        expr: quorate_archive_failing == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.node_name }} can't use the archive"
          description: The cluster is still running. Run `quorate doctor` to find the cause.

      # Include followers, because a leader without the `archive` option doesn't report any lag.
      - alert: QuorateArchiveBehind
        expr: max by (raft_cluster) (quorate_archive_lag_seconds and quorate_archive_behind == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: >-
            The archive for cluster {{ $labels.raft_cluster }} is {{ $value | humanizeDuration }}
            behind
          description: >-
            If you lose every host, any writes that haven't been archived will be lost too. Run
            `quorate doctor` to find the cause.

      - alert: QuorateArchiveGap
        expr: sum by (raft_cluster) (increase(quorate_archive_gaps_total[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: "The archive for cluster {{ $labels.raft_cluster }} has a new gap"
          description: Run `quorate archive list` to see which time ranges can still be restored.

      # This alert is for the backup CronJob on Kubernetes, and needs kube-state-metrics. Kubernetes
      # keeps the last failed job, so ignore it once a later backup has succeeded.
      - alert: QuorateBackupFailed
        expr: >-
          max by (namespace) (kube_job_created{job_name=~"quorate-backup-.+"}
          and on (namespace, job_name) kube_job_failed{condition="true"} == 1)
          > (max by (namespace) (kube_cronjob_status_last_successful_time{cronjob="quorate-backup"})
          or 0 * max by (namespace) (kube_job_created))
        labels: { severity: warning }
        annotations:
          summary: "The latest backup job in namespace {{ $labels.namespace }} failed"
          description: Run `kubectl get jobs` in that namespace, and read the failed job's logs.
