// The files of deploy/monitoring: promtool evaluates each alert and each panel on the output of
// real nodes.

import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type FaultyArchive,
  faultyArchive,
  leaveGap,
  LogOutput,
  outage,
} from "@quorate/cli/fixtures";
import { locks } from "@quorate/locks";
import {
  brokerDown,
  dropped,
  ids,
  loadCertificate,
  scrape,
  VirtualCluster,
} from "@quorate/server/fixtures";
import { provideProgram } from "@quorate/testkit/debian-package";
import { programs } from "@quorate/testkit/programs";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test, type TestContext } from "vitest";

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

async function start(archive = faultyArchive()): Promise<VirtualCluster> {
  const cluster = await VirtualCluster.start({
    archive,
    metrics: log.metrics,
    stateLimits: { maxStateBytes: 10_000, maxSessions: 3 },
  });
  loadCertificate(cluster, 90);
  await cluster.write();
  return cluster;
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
  const scratch = temporaryDirectory();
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

test("the guide names every metric, and promtool accepts the output and the configuration", async (context) => {
  await using cluster = await start();
  const { text } = await cluster.get("n1", "/metrics");
  const names = Array.from(text.matchAll(/^# TYPE (?:quorate_)?(\w+)/gm), ([, name]) => name);
  expect(
    names.filter((name) => !read("../../docs/reference/metrics.md").includes(`\`${name}\``)),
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
    Promise.all([cluster.write(), cluster.get("n2", "/v1/registers/key", { prefer: "redirect" })]),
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
  // Prometheus still scrapes n3, so each pair has a node that is down.
  ["a pair is whole", ["NodeDown"], (cluster) => cluster.startPair({ archive: faultyArchive() })],
  [
    "one of a pair is down",
    ["NodeDown", "OnOneDisk", "MemberUnhealthy"],
    async (cluster) => {
      await cluster.startPair({ archive: faultyArchive() });
      await cluster.kill("n2");
    },
  ],
  [
    "the witness is away",
    ["NodeDown", "WitnessUnusable", "ArchiveFailing"],
    async (cluster) => {
      const archive = faultyArchive();
      await cluster.startPair({ archive });
      await outage(cluster, archive, 15_000);
    },
  ],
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
    "a follower's state machine is stuck",
    ["StateMachineStalled"],
    async (cluster) => {
      const { node } = cluster.service("n3");
      const closing = Promise.withResolvers<void>();
      node.signal.addEventListener("abort", () => closing.resolve());
      const apply = node.machine.apply.bind(node.machine);
      const stuck = (batch: never) => closing.promise.then(() => apply(batch));
      Object.assign(node.machine, { apply: stuck });
      await cluster.write();
      await cluster.clock.run(7000);
    },
  ],
  [
    "limits come close",
    ["StateNearQuota", "SessionsNearQuota", "CertificateExpiring"],
    async (cluster) => {
      loadCertificate(cluster, 10);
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

test.for([
  { when: "has never succeeded", isFailed: 1, succeededAt: undefined, fires: true },
  { when: "failed after an earlier success", isFailed: 1, succeededAt: 50, fires: true },
  { when: "succeeded after a failure", isFailed: 1, succeededAt: 150, fires: false },
  { when: "is still running", isFailed: 0, succeededAt: undefined, fires: false },
])("the backup alert is right if the job $when", ({ isFailed, succeededAt, fires }, context) => {
  // These series come from kube-state-metrics.
  const job = 'namespace="quorate",job_name="quorate-backup-1"';
  const values = {
    [`kube_job_created{${job}}`]: 100,
    [`kube_job_failed{${job},condition="true"}`]: isFailed,
    [`kube_job_failed{${job},condition="false"}`]: 1 - isFailed,
    'kube_cronjob_status_last_successful_time{namespace="quorate",cronjob="quorate-backup"}':
      succeededAt,
  };
  const series = Object.entries(values)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => ({ series: name, values: `${value}+0x20` }));
  const firing = 'group(ALERTS{alertstate="firing",alertname="QuorateBackupFailed"})';
  expect(evaluate(context, series, [[firing, fires ? ["{}"] : []]])).toContain("SUCCESS");
});

test("every alert has a scenario", () => {
  const names = Array.from(read("alerts.yml").matchAll(/alert: Quorate(\w+)/g), ([, name]) => name);
  const tested = [...scenarios.flatMap(([, alerts]) => alerts), "BackupFailed"];
  expect(new Set(tested)).toEqual(new Set(names));
});
