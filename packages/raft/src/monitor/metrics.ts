// Defines a node's Prometheus metrics. Each one has a name, help text and a function that reads its
// value, so nothing is computed until the metrics are scraped.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { ArchiveStatus, NodeStatus } from "../api.ts";
import { DAY_MS, healthOf } from "./health.ts";
import type { Histogram } from "./histogram.ts";
import {
  type Labels,
  type MetricTable,
  type Monitorable,
  type MonitoredNode,
  monitoredNodeOf,
} from "./monitored-node.ts";

/** The value of a single time series, or undefined to omit the series. */
type Value = number | boolean | Histogram | undefined;
type Series = readonly [Labels, Value];

/** The node's built-in metrics. Unlike those in a `MetricTable`, these can be histograms. */
type OwnMetrics = Readonly<
  Record<string, readonly [help: string, read: () => Value | readonly Series[], type?: "histogram"]>
>;

/**
 * A metric's current values. For histograms, `metricName` holds the full name of each series, such
 * as `…_bucket`.
 */
export type MetricValues = {
  readonly name: string;
  readonly help: string;
  readonly type: "counter" | "gauge" | "histogram";
  readonly values: readonly {
    readonly metricName?: string;
    readonly labels: Labels;
    readonly value: number;
  }[];
};

/** Returns the current value of every metric as plain data. Use `more` to add your own metrics. */
export function metricsOf(
  nodeOrDatabase: Monitorable,
  more: MetricTable = {},
): readonly MetricValues[] {
  const node = monitoredNodeOf(nodeOrDatabase);
  return collectors(node, more).map((collector) => collector.get());
}

/**
 * Registers a node's metrics with a `@prometheus-io/client` or `prom-client` registry. Use `more`
 * to add your own metrics.
 *
 * Metrics are read on every scrape and are labelled with `raft_cluster`, `node_id` and `node_name`.
 * Each node needs its own registry, because a registry throws if the same metric name is registered
 * twice.
 */
export function registerMetrics(
  nodeOrDatabase: Monitorable,
  registry: { registerMetric(metric: never): void },
  more: MetricTable = {},
): void {
  const node = monitoredNodeOf(nodeOrDatabase);
  checkArgument(schema.port("a registry", "registerMetric"), "registry", registry);
  // The registries' types require their own metric classes, but at run time they only use `name`,
  // `type`, `get` and `reset`.
  for (const collector of collectors(node, more)) registry.registerMetric(collector as never);
}

function collectors(node: MonitoredNode, more: MetricTable) {
  const metrics: OwnMetrics = {
    ...raftMetrics(node),
    ...healthMetrics(node),
    ...archiveMetrics(node),
    ...witnessMetrics(node),
    ...measuredMetrics(node),
    ...node.machine?.diagnostics.metrics(),
    ...more,
  };
  return Object.entries(metrics).map(([name, [help, read, declared]]) => ({
    name,
    type: declared ?? (name.endsWith("_total") ? ("counter" as const) : ("gauge" as const)),
    reset: () => {},
    get(): MetricValues {
      const { clusterName, id } = node.raft.currentStatus();
      const found = read();
      const series: readonly Series[] =
        typeof found === "object" && !("counts" in found) ? found : [[{}, found]];
      const own = { raft_cluster: clusterName, node_id: id, node_name: node.monitor.names.of(id) };
      const values = series.flatMap(([labels, value]) =>
        samples(name, { ...own, ...labels }, value),
      );
      // Use `this.name` rather than `name`, because OpenMetrics registries rename counters in
      // place.
      return { name: this.name, help, type: this.type, values };
    },
  }));
}

function samples(name: string, labels: Labels, value: Value): MetricValues["values"] {
  if (typeof value !== "object") {
    return value === undefined ? [] : [{ labels, value: Number(value) }];
  }
  // We measure durations in milliseconds but export them in seconds.
  const unit = name.endsWith("_seconds") ? 1000 : 1;
  const upperBounds = [...value.bounds.map((bound) => String(bound / unit)), "+Inf"];
  // Prometheus histogram buckets are cumulative, so keep a running total.
  let count = 0;
  const buckets = [];
  for (const [bucket, le] of upperBounds.entries()) {
    count += value.counts[bucket] ?? 0;
    buckets.push({ metricName: `${name}_bucket`, labels: { ...labels, le }, value: count });
  }
  return [
    ...buckets,
    { metricName: `${name}_sum`, labels, value: value.sum / unit },
    { metricName: `${name}_count`, labels, value: count },
  ];
}

/** Returns one series per item, using the item's key as the value of `label`. */
function by<T>(
  label: string,
  items: Iterable<readonly [string, T]>,
  read: (item: T) => Value,
): readonly Series[] {
  return Array.from(items, ([key, item]) => [{ [label]: key }, read(item)]);
}

function raftMetrics({ raft, monitor }: MonitoredNode): OwnMetrics {
  const now = () => raft.currentStatus();
  const byPeer = (read: (peer: NodeStatus["peers"][number]) => Value) => () =>
    now().peers.map((peer): Series => [{ peer: monitor.names.of(peer.id) }, read(peer)]);
  const roles = ["leader", "follower", "learner", "preCandidate", "candidate"];
  const roleOf = ({ id, configuration, role }: NodeStatus) =>
    configuration.learners.includes(id) ? "learner" : role;
  return {
    quorate_role: [
      "1 for this node's current role, 0 for the other roles",
      () => roles.map((name) => [{ role: name }, name === roleOf(now())]),
    ],
    quorate_has_leader: [
      "1 if this node knows of a leader, 0 otherwise",
      () => now().leaderId !== undefined,
    ],
    quorate_term: ["Current Raft term", () => now().term],
    quorate_voters: ["Number of voting members", () => now().configuration.voters.length],
    quorate_commit_index: ["Index of the last committed log entry", () => now().commitIndex],
    quorate_applied_index: ["Index of the last applied log entry", () => now().lastApplied],
    quorate_log_entries: [
      "Number of entries in the log",
      () => now().lastIndex - now().firstIndex + 1,
    ],
    quorate_disk_full: [
      "1 if the disk is too full to accept writes, 0 otherwise",
      () => now().isDiskLow,
    ],
    quorate_last_snapshot_bytes: [
      "Size of this node's latest snapshot, or 0 if it has none",
      () => now().lastSnapshot?.sizeBytes ?? 0,
    ],
    quorate_last_snapshot_duration_seconds: [
      "Time spent on the last snapshot that this node took, or 0 if it hasn't taken one",
      () => (now().lastSnapshot?.durationMs ?? 0) / 1000,
    ],
    quorate_incoming_snapshot_bytes: [
      "Total size of the snapshot being received",
      () => now().incomingSnapshot?.sizeBytes ?? 0,
    ],
    quorate_incoming_snapshot_received_bytes: [
      "Bytes of the incoming snapshot received so far",
      () => now().incomingSnapshot?.receivedBytes ?? 0,
    ],
    quorate_peer_lag_entries: [
      "Number of entries by which a peer is behind (leader only)",
      byPeer((peer) => now().lastIndex - peer.matchIndex),
    ],
    quorate_peer_silence_seconds: [
      "Time since a peer last responded (leader only)",
      byPeer((peer) => peer.lastContactMs / 1000),
    ],
    quorate_peer_inflight_bytes: [
      "Bytes sent to a peer but not yet acknowledged (leader only)",
      byPeer((peer) => peer.inflightBytes),
    ],
  };
}

function healthMetrics(node: MonitoredNode): OwnMetrics {
  const { monitor, raft } = node;
  const peerStates = (): readonly Series[] => {
    const peers = healthOf(node).members.filter(({ id }) => id !== raft.currentStatus().id);
    return peers.map(({ id, state }) => [{ peer: monitor.names.of(id), state }, 1]);
  };
  const daysUntil = (timeMs: number) => (timeMs - monitor.wallClock()) / DAY_MS;
  const expiries = () =>
    by("use", monitor.certificates, ({ validUntilMs }) => daysUntil(validUntilMs));
  const queues = (): readonly Series[] => {
    const { lastIndex, commitIndex, lastApplied } = raft.currentStatus();
    const entries = { uncommitted: lastIndex - commitIndex, unapplied: commitIndex - lastApplied };
    const lengths = { ...monitor.queues(), ...entries, disk: monitor.traffic.writes.length };
    return by("queue", Object.entries(lengths), (length) => length);
  };
  const conditions = (): readonly Series[] => {
    // Several peers can have the same condition, so deduplicate them. Prometheus rejects duplicate
    // series.
    const series = new Map<string, Series>();
    for (const { code, reason = "" } of healthOf(node).conditions) {
      series.set(`${code} ${reason}`, [{ code, reason }, 1]);
    }
    return [...series.values()];
  };
  const rejects = () =>
    healthOf(node).conditions.some(({ rejectsWrites }) => rejectsWrites === true);
  return {
    quorate_tolerated_failures: [
      "Number of additional voter failures the cluster can tolerate (leader only)",
      () => healthOf(node).tolerates,
    ],
    quorate_writes_rejected: ["1 if this node would reject writes as leader, 0 otherwise", rejects],
    quorate_peer_state: ["1 for each peer's current state, as seen by this node", peerStates],
    quorate_condition: ["1 for each active condition, by code and reason", conditions],
    quorate_broker_connected: [
      "1 if this node is connected to the broker, 0 otherwise",
      () => monitor.links.broker?.connected,
    ],
    quorate_certificate_remaining_days: ["Days until a certificate expires", expiries],
    quorate_queue_length: ["Number of pending calls, log entries or disk writes, by queue", queues],
  };
}

/**
 * These series are omitted if no archive is configured, because a lag of 0 would suggest that
 * there's an up-to-date backup.
 */
function archiveMetrics({ raft }: MonitoredNode): OwnMetrics {
  const ofArchive = (read: (archive: ArchiveStatus) => Value) => () => {
    const { archive } = raft.currentStatus();
    return archive && read(archive);
  };
  return {
    quorate_archive_lag_seconds: [
      "Age of the oldest write that hasn't been archived yet",
      ofArchive(({ lagMs }) => lagMs / 1000),
    ],
    quorate_archived_index: [
      "Index of the last entry that can be restored from the archive",
      ofArchive(({ archivedIndex }) => archivedIndex),
    ],
    quorate_archive_gaps_total: [
      "Number of gaps this node has left in the archive",
      ofArchive(({ gaps }) => gaps),
    ],
    quorate_archive_behind: [
      "1 if archive uploads are more than 30 seconds behind, 0 otherwise",
      ofArchive(({ conditions }) =>
        conditions.some(({ code }) => code === "QUORATE_ARCHIVE_BEHIND"),
      ),
    ],
    quorate_archive_failing: [
      "1 if this node can't use the archive, 0 otherwise",
      ofArchive(({ conditions }) =>
        conditions.some(({ code }) => code === "QUORATE_ARCHIVE_FAILED"),
      ),
    ],
  };
}

/** Followers omit these series, because reporting 0 would contradict the leader's values. */
function witnessMetrics({ raft }: MonitoredNode): OwnMetrics {
  const ofLeader = () => {
    const { role, witness } = raft.currentStatus();
    return role === "leader" ? witness : undefined;
  };
  return {
    quorate_on_one_disk: [
      "1 if acknowledged writes are only stored on one disk, 0 otherwise (leader of a two-node " +
        "cluster only)",
      () => ofLeader()?.isOnOneDisk,
    ],
    quorate_witness_ready: [
      "1 if the witness would allow either node to continue alone, 0 otherwise (leader of a " +
        "two-node cluster only)",
      () => ofLeader()?.isReady,
    ],
  };
}

function measuredMetrics({ monitor }: MonitoredNode): OwnMetrics {
  const { measurements: all, traffic, elections, history, names } = monitor;
  const operations = Object.entries(all.operations);
  const durations = () => by("operation", operations, (each) => each.durationsMs);
  const errors = () =>
    operations.flatMap(([operation, each]) =>
      Array.from(each.errors, ([code, count]): Series => [{ operation, code }, count]),
    );
  const trips = () =>
    Array.from(
      traffic.roundTrips,
      ([id, each]): Series => [{ peer: names.of(id) }, each.durationsMs],
    );
  const byReason = (counts: Readonly<Record<string, number>>) => () =>
    by("reason", Object.entries(counts), Number);
  return {
    quorate_operation_duration_seconds: [
      "Latency of successful operations",
      durations,
      "histogram",
    ],
    quorate_operation_errors_total: ["Number of failed operations", errors],
    quorate_peer_round_trip_seconds: ["Heartbeat round-trip time", trips, "histogram"],
    quorate_fsync_duration_seconds: [
      "Time taken to flush a log write to disk",
      () => traffic.syncsMs,
      "histogram",
    ],
    quorate_batch_entries: [
      "Number of entries per log write",
      () => traffic.batchEntries,
      "histogram",
    ],
    quorate_batch_bytes: [
      "Bytes of entry data per log write",
      () => traffic.batchBytes,
      "histogram",
    ],
    quorate_elections_total: [
      "Number of election rounds started by this node",
      byReason(elections.rounds),
    ],
    quorate_step_downs_total: [
      "Number of times this node stepped down as leader",
      byReason(all.stepDowns),
    ],
    quorate_leader_changes_total: [
      "Number of leader changes seen by this node",
      () => all.leaderChanges,
    ],
    quorate_stalled_seconds_total: [
      "Total time for which the process was stalled",
      () => all.stalledMs / 1000,
    ],
    quorate_messages_dropped_total: [
      "Number of messages dropped by the transport",
      byReason(all.droppedMessages),
    ],
    quorate_events_skipped_total: ["Number of events suppressed as repeats", () => history.skipped],
  };
}
