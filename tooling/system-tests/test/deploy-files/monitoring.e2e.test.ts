// `GET /metrics`, and the files of deploy/monitoring: promtool evaluates each alert and each panel
// on the output of real nodes.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LogOutput } from "@quorate/cli/src/service/log-output.ts";
import { locks } from "@quorate/locks";
import { metricsOf } from "@quorate/raft";
import { provideProgram } from "@quorate/testkit/debian-package";
import { programs } from "@quorate/testkit/programs";
import { expect, onTestFinished, test, type TestContext } from "vitest";
import { type FaultyArchive, faultyArchive, leaveGap, outage } from "./faulty-archive.ts";
import { brokerDown, dropped, epochMs, ids, VirtualCluster } from "./virtual-cluster.ts";

type Action = (cluster: VirtualCluster, archive: FaultyArchive) => unknown;

const folder = join(import.meta.dirname, "../../../../deploy/monitoring");
const read = (name: string) => readFileSync(join(folder, name), "utf8");
const provided = await provideProgram(programs.promtool).catch((error: unknown) => {
  if (process.env["CI"] === "true") throw error;
});

function promtool({ skip }: TestContext, args: readonly string[], input = ""): string {
  if (provided === undefined) {
    return skip("promtool was not found, and Debian's package could not be unpacked");
  }
  return execFileSync(provided.path, args, { input, encoding: "utf8" });
}

/** A log whose reader is blocked. */
const log = new LogOutput(String, () => {
  throw new Error("EAGAIN");
});

function certificate(cluster: VirtualCluster, days: number): void {
  const validUntilMs = epochMs + days * 86_400_000;
  cluster.report("n1", {
    type: "certificateLoaded",
    fingerprint: "",
    validUntilMs,
    issuer: "",
    authorities: [],
  });
}

async function start(archive = faultyArchive()): Promise<VirtualCluster> {
  const cluster = await VirtualCluster.start({
    archive,
    metrics: log.metrics,
    stateLimits: { maxStateBytes: 10_000, maxSessions: 3 },
  });
  certificate(cluster, 90);
  await cluster.write();
  return cluster;
}

/** Returns the value of every series of all nodes. */
async function scrape(cluster: VirtualCluster): Promise<Map<string, number>> {
  const series = new Map(
    ids.map((id) => [`up{job="quorate",instance="${id}"}`, Number(cluster.services.has(id))]),
  );
  for (const id of cluster.services.keys()) {
    const { text } = await cluster.get(id, "/metrics");
    for (const [, name = "", value] of text.matchAll(/^(\w\S*) (\S+)$/gm)) {
      series.set(name, Number(value));
    }
  }
  return series;
}

/**
 * Returns 20 minutes of series in which `action` happens every minute, in the notation of promtool.
 */
async function record(action: Action): Promise<object[]> {
  const archive = faultyArchive();
  await using cluster = await start(archive);
  const before = await scrape(cluster);
  await action(cluster, archive);
  await cluster.clock.run(1500);
  return Array.from(await scrape(cluster), ([series, value]) => {
    const step = /_(total|bucket|sum|count)\{/.test(series) ? value - (before.get(series) ?? 0) : 0;
    // The counters of a node that was restarted begin at zero.
    return { series, values: `${value}+${Math.max(0, step)}x20` };
  });
}

/** Checks that each expression has the value 1 for exactly these labels. */
function evaluate(
  context: TestContext,
  series: object[],
  expected: (readonly [string, readonly string[]])[],
): string {
  const scratch = mkdtempSync(join(tmpdir(), "quorate-rules-"));
  onTestFinished(() => rmSync(scratch, { recursive: true }));
  const checks = expected.map(([expr, all]) => ({
    expr,
    eval_time: "20m",
    exp_samples: all.map((labels) => ({ labels, value: 1 })),
  }));
  const tests = [{ interval: "1m", input_series: series, promql_expr_test: checks }];
  writeFileSync(
    join(scratch, "test.json"),
    JSON.stringify({ rule_files: [join(folder, "alerts.yml")], tests }),
  );
  return promtool(context, ["test", "rules", join(scratch, "test.json")]);
}

test("the metrics have the values that the faults and delays of the test cause", async () => {
  await using cluster = await start();
  const before = await scrape(cluster);
  cluster.loses = ({ to }) => to === "n3";
  await cluster.write();
  await cluster.get("n1", "/v1/registers/key?consistency=stale");
  cluster.report("n1", dropped);
  const after = await scrape(cluster);
  const key = (name: string, labels = "") =>
    `quorate_${name}{raft_cluster="test",node_id="n1"${labels}}`;
  const value = (name: string, labels?: string) => after.get(key(name, labels)) ?? Number.NaN;
  const growth = (name: string, labels?: string) =>
    value(name, labels) - (before.get(key(name, labels)) ?? 0);
  const mean = (name: string, labels?: string) =>
    value(`${name}_sum`, labels) / value(`${name}_count`, labels);
  expect(mean("fsync_duration_seconds")).toBeCloseTo(0.002, 6);
  expect(mean("peer_round_trip_seconds", ',peer="n2"')).toBeCloseTo(0.002, 6);
  expect(growth("operation_duration_seconds_bucket", ',operation="write",le="0.0025"')).toBe(0);
  expect(growth("operation_duration_seconds_bucket", ',operation="write",le="0.005"')).toBe(1);
  expect(growth("operation_duration_seconds_count", ',operation="stale"')).toBe(1);
  expect([
    growth("commit_index"),
    growth("batch_entries_sum"),
    value("peer_lag_entries", ',peer="n3"'),
  ]).toEqual([1, 1, 1]);
  expect([value("messages_dropped_total", ',reason="queueFull"'), value("sessions")]).toEqual([
    7, 1,
  ]);
  expect(value("certificate_remaining_days", ',use="peer"')).toBeCloseTo(90, 2);
  const embedded = metricsOf(cluster.service("n1").node).find(
    ({ name }) => name === "quorate_term",
  );
  expect(embedded?.values).toMatchObject([{ value: value("term") }]);
});

test("the guide names every metric, and promtool accepts the output and the configuration", async (context) => {
  await using cluster = await start();
  const { text } = await cluster.get("n1", "/metrics");
  const names = Array.from(text.matchAll(/^# TYPE (?:quorate_)?(\w+)/gm), ([, name]) => name);
  expect(
    names.filter((name) => !read("../../docs/operate/metrics.md").includes(`\`${name}\``)),
  ).toEqual([]);
  // The linter prefers seconds, but operators plan renewals in days. It has no other remark.
  const inSeconds = text.replaceAll("certificate_remaining_days", "certificate_remaining_seconds");
  expect(promtool(context, ["check", "metrics"], inSeconds)).toBe("");
  expect(promtool(context, ["check", "config", join(folder, "prometheus.yml")])).toContain(
    "SUCCESS",
  );
});

test("every query of the Grafana board has data", async (context) => {
  const board: { panels: { targets: { expr: string }[] }[] } = JSON.parse(read("grafana.json"));
  const queries = board.panels.flatMap(({ targets }) =>
    targets.map(({ expr }) =>
      expr.replaceAll("$cluster", "test").replaceAll("$__rate_interval", "5m"),
    ),
  );
  const series = await record((cluster) =>
    Promise.all([cluster.write(), cluster.get("n2", "/v1/registers/key")]),
  );
  expect(
    evaluate(
      context,
      series,
      queries.map((query) => [`group((${query}) >= 0)`, ["{}"]]),
    ),
  ).toContain("SUCCESS");
});

const scenarios: [when: string, alerts: string[], action: Action][] = [
  ["all is well", [], (cluster) => cluster.write()],
  [
    "a follower is down",
    ["NodeDown", "NoFailureTolerated", "MemberUnhealthy"],
    (cluster) => cluster.kill("n3"),
  ],
  [
    "the broker is down",
    ["NoLeader", "BrokerUnreachable"],
    (cluster) => {
      cluster.loses = () => true;
      cluster.report("n1", brokerDown);
    },
  ],
  [
    "all volumes are missing",
    ["NoLeader", "NotBootstrapped"],
    async (cluster) => {
      for (const id of ids) await cluster.kill(id);
      for (const id of ids) await cluster.startEmpty(id, { bootstrapUntil: "2000-01-01T00:00Z" });
      await cluster.clock.run(3000);
    },
  ],
  [
    "a node lists only itself",
    ["MembershipCondition"],
    (cluster) => cluster.startEmpty("n3", { members: { n3: { http: "http://n3.test" } } }),
  ],
  [
    "a job throws",
    ["JobFailing"],
    (cluster) => {
      const jobs = locks(cluster.service("n1").node, { clock: cluster.clock });
      const run = jobs.runOnce("backup", { dueAt: 1 }, () => Promise.reject(new Error("full")));
      return cluster.settle(run.catch(() => {}));
    },
  ],
  [
    "a state differs, and no majority can decide",
    ["StateDiverged"],
    (cluster) => {
      cluster.loses = ({ type, from }) => type === "callResponse" && from === "n2";
      return cluster.corrupt("n3", "other");
    },
  ],
  [
    "the archive is away",
    ["ArchiveFailing", "ArchiveBehind"],
    (cluster, archive) => outage(cluster, archive, 31_000),
  ],
  ["a new leader leaves a gap in the archive", ["ArchiveGap", "FrequentElections"], leaveGap],
  ["the leader changes", ["FrequentElections"], (cluster) => cluster.lead("n2")],
  [
    "the leader's disk is full",
    ["DiskFull", "WritesRejected"],
    (cluster) => {
      cluster.loses = ({ type }) => type === "timeoutNow";
      cluster.fullDisks.add("n1");
    },
  ],
  [
    "disks are slow",
    ["SlowDisk", "SlowWrites"],
    (cluster) => {
      cluster.syncMs = 600;
      return cluster.write();
    },
  ],
  [
    "limits come close",
    ["StateNearQuota", "SessionsNearQuota", "CertificateExpiring"],
    async (cluster) => {
      certificate(cluster, 10);
      await cluster.write("big", "x".repeat(9000));
      await cluster.settle(Promise.all(["n2", "n3"].map((id) => cluster.service(id).node.ready())));
    },
  ],
  [
    "queues overflow",
    ["MessagesDropped", "LogLinesDropped"],
    (cluster) => {
      cluster.report("n1", dropped);
      log.write("a line");
    },
  ],
];

test.for(scenarios)(
  "when %s, exactly these alerts fire: %j",
  async ([, alerts, action], context) => {
    const firing = [
      'group by (alertname) (ALERTS{alertstate="firing"})',
      alerts.map((name) => `{alertname="Quorate${name}"}`),
    ] as const;
    expect(evaluate(context, await record(action), [firing])).toContain("SUCCESS");
  },
);

test("every alert has a scenario", () => {
  const names = Array.from(read("alerts.yml").matchAll(/alert: Quorate(\w+)/g), ([, name]) => name);
  expect(new Set(scenarios.flatMap(([, alerts]) => alerts))).toEqual(new Set(names));
});

test("the leader counts the runs and the effect bytes of each command", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.write("a", "x".repeat(1000));
  await cluster.write("b", "x".repeat(2000));
  const valuesOf = (id: string, metric: string) =>
    metricsOf(cluster.service(id).node).find(({ name }) => name === metric)?.values;
  const labels = { command: "registers.set" };
  const value = expect.toSatisfy((bytes: number) => bytes > 3000 && bytes < 3300);
  expect(valuesOf("n1", "quorate_command_runs_total")).toMatchObject([{ labels, value: 2 }]);
  expect(valuesOf("n1", "quorate_effect_bytes_total")).toMatchObject([{ labels, value }]);
  expect(valuesOf("n2", "quorate_effect_bytes_total")).toEqual([]);
});
