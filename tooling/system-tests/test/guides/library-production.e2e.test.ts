// Follows the day-to-day procedures in docs/library/production.md, using the guide's own code.
import { register } from "@prometheus-io/client";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { QuorateError } from "@quorate/contracts";
import { healthOf } from "@quorate/raft";
import { tcp } from "@quorate/transport-tcp";
import { archiveKeys } from "@quorate/testkit/archive-keys";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ProductionGuide, type SumNode } from "../../src/guides/production.ts";

let guide: ProductionGuide;
beforeEach(async () => {
  vi.stubEnv("RAFT_SECRET", "q3Jx0m8Zr1uVb7YwK2fT9cLh5NsA4eGd6PiRoXyUvBE=");
  guide = await ProductionGuide.open();
});
afterEach(() => {
  vi.unstubAllEnvs();
  register.clear();
});

async function add(node: SumNode, amount: number): Promise<void> {
  await node.ready();
  await node.propose(Uint8Array.of(amount), { forward: true });
}

/** Reads the sum, retrying while an election is in progress. */
async function expectSum(node: SumNode, result: number): Promise<void> {
  await expect.poll(() => node.query("sum", { forward: true })).toMatchObject({ result });
}

async function expectVoters(node: SumNode, voters: readonly string[]): Promise<void> {
  await expect.poll(() => node.currentStatus().configuration.voters.toSorted()).toEqual(voters);
}

test("a node is added, and another is removed", async () => {
  const [n1, , n3] = await guide.startCluster();
  await add(n1, 10);

  const [n4] = await Promise.all([guide.start("n4"), guide.run('"addLearner"', { node: n1 })]);
  await expectVoters(n1, ["n1", "n2", "n3", "n4"]);
  await add(n4, 5);

  await guide.run('type: "remove"', { node: n1 });
  await n3.close();
  await expectVoters(n4, ["n1", "n2", "n4"]);
  await expectSum(n4, 15);
});

test.each(["running", "down"])("a node that is %s is replaced", async (state) => {
  const [n1, n2, n3] = await guide.startCluster();
  await add(n1, 10);
  if (state === "down") await n3.close();
  await n1.ready();

  const [n4] = await Promise.all([guide.start("n4"), guide.run("isChanging", { node: n1 })]);
  await expectVoters(n4, ["n1", "n2", "n4"]);
  await Promise.all([n2.close(), n3.close()]);
  await expectSum(n4, 10);
});

test("a node that lost its disk catches up, and its vote counts again", async () => {
  const [n1, n2, n3] = await guide.startCluster();
  await add(n1, 10);
  await n3.close();

  await guide.runScript("raft-damaged", "n3");
  const restarted = await guide.start("n3");
  expect(restarted.currentStatus().incarnation).not.toBe(n3.currentStatus().incarnation);
  await n2.close();
  await expectSum(restarted, 10);
});

test("the archive receives every write and passes verification", async () => {
  const { archive } = await guide.run("directoryArchive(", {}, ["archive"]);
  const archiveKey = archiveKeys.right;
  const [n1] = await guide.startCluster(() => ({ archive, archiveKey }));
  const { index } = await n1.propose(Uint8Array.of(10), { forward: true });

  const verify = async () => {
    const log = vi.fn<(...values: unknown[]) => void>();
    await guide.run("verifyArchive(", { archive, archiveKey, console: { log } });
    return log.mock.calls;
  };
  const period = { to: { index: expect.toSatisfy((last) => last >= index) } };
  await expect.poll(verify).toMatchObject([["orders", [period], []]]);
});

test("a node reports its metrics, health and events", async () => {
  const lines: string[] = [];
  const console = { log: (line: string) => lines.push(line) };
  const { logger } = await guide.run("logAt", { console }, ["logger"]);
  const nodes = await guide.startCluster(() => ({ logger }));
  const tolerant = () => nodes.find((node) => healthOf(node).tolerates === 1);
  await expect.poll(tolerant).toBeDefined();

  const wanted = ["metrics", "members", "tolerates"];
  expect(await guide.run("registerMetrics(", { node: tolerant() }, wanted)).toMatchObject({
    metrics: expect.stringMatching(/^quorate_has_leader\{.*\} 1$/m),
    members: [{ state: "ok" }, { state: "ok" }, { state: "ok" }],
    tolerates: 1,
  });
  expect(lines.map((line) => JSON.parse(line))).toContainEqual(
    expect.objectContaining({ level: "info", event: "leaderChanged" }),
  );
});

/** Starts the guide's code for fatal errors, and returns what it does to the process. */
function watchForFailure(node: SumNode) {
  const calls: string[] = [];
  const process = { exit: (code: number) => calls.push(`exit ${code}`) };
  const watching = Promise.withResolvers<void>();
  const watched = {
    ready: () => node.ready(),
    status() {
      watching.resolve();
      return node.status();
    },
    close: () => node.close().finally(() => calls.push("closed")),
  };
  const running = guide.run('"failed"', { node: watched, process, console: { error() {} } });
  return { watching: watching.promise, calls: running.then(() => calls) };
}

const diskFailure = new QuorateError({ code: "QUORATE_STORAGE_FAILED", message: "disk failed" });

test.each(["starting", "running"])("a node that fails while %s ends the process", async (phase) => {
  const [n1] = await guide.startCluster();
  const { watching, calls } = watchForFailure(n1);
  if (phase === "running") await watching;

  n1.fail(diskFailure);

  expect(await calls).toEqual(["closed", "exit 1"]);
});

test("closing a node doesn't end the process", async () => {
  const [n1] = await guide.startCluster();
  const { watching, calls } = watchForFailure(n1);
  await watching;

  await n1.close();

  expect(await calls).toEqual([]);
});

test("nodes connect with the certificates that OpenSSL issued", async () => {
  await guide.runScript("openssl req");
  const [n1, , n3] = await guide.startCluster((id) =>
    guide.run("const tls", { id, tcp, msgpackCodec }, ["transport"]),
  );
  await add(n1, 10);
  await expectSum(n3, 10);
  expect(n3.monitor.certificates.has("peer")).toBe(true);
});
