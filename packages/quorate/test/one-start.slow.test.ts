// The variables `QUORATE_*`, and the options `admin`, `logger` and `data: ":memory:"`.

import { readdirSync } from "node:fs";
import { jsonCodec } from "@quorate/codec-json";
import { QuorateError } from "@quorate/contracts";
import { RaftNode } from "@quorate/raft";
import { fileLogStorage, files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { tcp } from "@quorate/transport-tcp";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { defineState, locks, type Logger, start, type StartOptions } from "../src/index.ts";
import { oncePer } from "../src/interval.ts";

const defect = new Error("a defect");
const fail = (): void => {
  throw defect;
};
const state = { locks: locks.state, faulty: defineState({ tables: {}, commands: { fail } }) };
type Options = Omit<StartOptions<typeof state>, "state">;

async function startWith(options: Options = {}) {
  const node = await start({ state, closeTimeoutMs: 0, ...options });
  onTestFinished(() => node.close());
  return node;
}

async function freeAddresses(count: number) {
  return (await findFreePorts(count)).map((port) => `127.0.0.1:${port}`);
}

const statusOf = async (url: string) => (await fetch(url)).status;
const loggerOf = (log: Logger["info"]) => ({ debug: log, info: log, warn: log, error: log });

beforeEach(() => {
  const before = process.cwd();
  process.chdir(temporaryDirectory());
  return () => {
    process.chdir(before);
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  };
});

test("variables alone make a cluster whose nodes know each other's admin ports", async () => {
  const addresses = await freeAddresses(6);
  vi.stubEnv("QUORATE_PEERS", addresses.slice(0, 3).join());
  vi.stubEnv("QUORATE_BOOTSTRAP_UNTIL", "");
  const startAt = (at: number) => {
    vi.stubEnv("QUORATE_DATA", `node-${at}`);
    vi.stubEnv("QUORATE_LISTEN", addresses[at]);
    vi.stubEnv("QUORATE_ADMIN", addresses[at + 3]);
    return startWith();
  };

  const first = await startAt(0);
  expect(await statusOf(`${first.adminUrl}/v1/status`)).toBe(200);
  expect(await statusOf(`${first.adminUrl}/readyz`)).toBe(503);
  const [second] = await Promise.all([startAt(1), startAt(2)]);
  await first.ready();

  expect(first.addresses.of(second.id)?.http).toBe(`http://${addresses[4]}`);
  const response = await fetch(`${first.adminUrl}/v1/status`);
  expect(await response.json()).toMatchObject({ transport: "tcp" });
  expect(readdirSync(".")).toEqual(["node-0", "node-1", "node-2"]);
});

test("named members learn each other's admin ports", async () => {
  const [a = "", b = "", adminA, adminB] = await freeAddresses(4);
  const first = await startWith({ id: "a", members: { a, b }, data: "a", admin: adminA });
  const second = await startWith({ id: "b", members: { a, b }, data: "b", admin: adminB });
  await Promise.all([first.ready(), second.ready()]);
  await expect.poll(() => first.addresses.of("b")?.http).toBe(second.adminUrl);
  await expect.poll(() => second.addresses.of("a")?.http).toBe(first.adminUrl);
});

test("an option wins over its variable, and over a variable that contradicts it", async () => {
  vi.stubEnv("QUORATE_DATA", "ignored");
  vi.stubEnv("QUORATE_ADMIN", "nonsense");
  await startWith({ data: "a", admin: false });
  await startWith({ storage: sqlite("b"), admin: false });
  expect(readdirSync(".")).toEqual(["a", "b"]);
});

test.each([
  ["QUORATE_PEERS", ""],
  ["QUORATE_PEERS", "127.0.0.1:1,localhost"],
  ["QUORATE_DATA", ""],
  ["QUORATE_DATA", ":memory:"],
  ["QUORATE_SECRET", "hunter2"],
  ["QUORATE_LISTEN", "127.0.0.1"],
  ["QUORATE_ADMIN", "70000"],
  ["QUORATE_ADMIN", "0.0.0.0:8101"],
  ["QUORATE_BOOTSTRAP_UNTIL", "tomorrow"],
])("%s=%s is rejected under that name, and no file is written", async (name, value) => {
  vi.stubEnv("QUORATE_PEERS", "127.0.0.1:1");
  vi.stubEnv(name, value);
  await expect(startWith()).rejects.toThrow(`invalid environment variable ${name}:`);
  expect(readdirSync(".")).toEqual([]);
});

test.each([
  ["the variable", {}, /variable QUORATE_SECRET: this node has a secret but no peers/],
  ["the option", { secret: "b".repeat(64) }, /^this node has a secret but no peers/],
])("a secret in %s stops a node without peers", async (_, options, message) => {
  vi.stubEnv("QUORATE_SECRET", "a".repeat(64));
  await expect(startWith(options)).rejects.toMatchObject({
    message: expect.stringMatching(message),
    hint: expect.stringMatching(/set QUORATE_PEERS.*unset QUORATE_SECRET/),
  });
  expect(readdirSync(".")).toEqual([]);
});

test.each([0, 10_000])("close with a limit of %i ms closes the admin port", async (timeoutMs) => {
  const node = await startWith({ admin: 0 });
  expect(node.adminUrl).toMatch("http://127.0.0.1:");
  expect(await statusOf(`${node.adminUrl}/metrics`)).toBe(200);
  await node.close({ timeoutMs });
  await expect(statusOf(`${node.adminUrl}/metrics`)).rejects.toThrow("fetch failed");
});

test.each([false, true])("a failed node closes its admin port (worker: %s)", async (worker) => {
  const node = await startWith({ admin: 0, worker, onEvent: () => {} });
  await node.ready();
  node.raft.fail(new QuorateError({ code: "QUORATE_STORAGE_FAILED", message: "the disk is gone" }));
  await expect.poll(() => statusOf(`${node.adminUrl}/livez`).catch(() => "closed")).toBe("closed");
  expect(node.raft.currentStatus().state).toBe("failed");
});

test("each node in memory is private, ignores the environment, and grants locks at once", async () => {
  vi.stubEnv("QUORATE_PEERS", "production.internal:7100");
  vi.stubEnv("QUORATE_ADMIN", "0");
  const first = await startWith({ data: ":memory:" });
  const second = await startWith({ data: ":memory:" });

  expect(first.raft.currentStatus().role).toBe("leader");
  expect(await locks(first).tryAcquire("import")).toBeDefined();
  expect(await locks(second).tryAcquire("import")).toBeDefined();
  expect(await first.takeSnapshot()).toBeDefined();
  expect(first.adminUrl).toBeUndefined();
  expect(readdirSync(".")).toEqual([]);
});

test("QUORATE_DATA=:memory: ignores the other variables too", async () => {
  vi.stubEnv("QUORATE_DATA", ":memory:");
  vi.stubEnv("QUORATE_ADMIN", "0");
  vi.stubEnv("QUORATE_SECRET", "");
  vi.stubEnv("QUORATE_BOOTSTRAP_UNTIL", "tomorrow");
  const node = await startWith();
  expect(node.adminUrl).toBeUndefined();
  expect(readdirSync(".")).toEqual([]);
});

test.each<[object, string]>([
  [{ tls: { cert: "no PEM", key: "no PEM" } }, "tls.cert"],
  [{ tls: { cert: "no PEM" } }, "admin.tls.key must be"],
  [{ hosts: "example.org" }, "admin.hosts must be"],
  [{ limits: { maxWatches: -1 } }, "admin.limits.maxWatches must be"],
  [{ limits: { maxConnections: 10 } }, "probeConnections` is 64"],
  [{ routes: {} }, "admin.routes must be"],
  [{ client: { host: "0.0.0.0", port: 0 } }, "`access` option is required"],
])("admin: %j is rejected before a file is written", async (admin, message) => {
  await expect(startWith({ admin: { port: 0, ...admin } })).rejects.toThrow(message);
  expect(readdirSync(".")).toEqual([]);
});

test("the error of an admin port that cannot be opened names the option admin", async () => {
  const admin = { host: "192.0.2.1", port: 8101, access: "open" } as const;
  await expect(startWith({ data: ":memory:", admin })).rejects.toThrow("192.0.2.1:8101 (`admin`)");
});

test("a logger gets conditions and the errors of commands and jobs, and nothing is printed", async () => {
  const printers = [vi.spyOn(console, "warn"), vi.spyOn(console, "error")];
  const log = vi.fn<Logger["info"]>();
  const node = await startWith({
    logger: loggerOf(log),
    storage: fileLogStorage({ directory: "log" }),
  });

  await node.call.faulty.fail().catch(() => {});
  await oncePer(locks(node), { name: "report", everyMs: 60_000 }, fail)();

  const withDefect = expect.objectContaining({ err: defect });
  expect(log).toHaveBeenCalledWith(withDefect, expect.stringContaining("faulty.fail"));
  expect(log).toHaveBeenCalledWith(withDefect, expect.stringContaining("job"));
  expect(log).toHaveBeenCalledWith(
    expect.anything(),
    expect.stringContaining("QUORATE_NO_SNAPSHOTS"),
  );
  expect(printers.flatMap(({ mock }) => mock.calls)).toEqual([]);
});

test("a logger gets the remedy of a condition that has no hint of its own", async () => {
  const log = vi.fn<Logger["info"]>();
  const node = await startWith({ data: ":memory:", logger: loggerOf(log) });
  const code = "QUORATE_CERTIFICATE_EXPIRING";

  node.monitor.onEvent({ type: "condition", code, detail: "soon" });

  const hint = expect.stringContaining("Replace the");
  expect(log).toHaveBeenCalledWith(expect.objectContaining({ code, hint }), expect.any(String));
});

test("a logger that throws does not stop the node", async () => {
  const node = await startWith({ data: ":memory:", logger: loggerOf(fail) });
  expect(await locks(node).tryAcquire("import")).toBeDefined();
});

test("a worker takes the same adapters as a node without one", async () => {
  const [a = "", b = ""] = await freeAddresses(2);
  const shared = { members: { a, b }, transport: tcp({ codec: jsonCodec() }) };
  const first = await startWith({ ...shared, id: "a", storage: sqlite("a"), worker: true });
  await startWith({ ...shared, id: "b", storage: sqlite("b") });
  await first.ready();
  expect(readdirSync("a")).toContain("raft-log.sqlite");
});

test("RaftNode.start takes the same names and the same adapters", async () => {
  const [a = "", b = ""] = await freeAddresses(2);
  const stateMachine = {
    apply: () => [],
    query: () => undefined,
    snapshot: () => new Uint8Array(0),
    restore: async () => {},
  };
  const shared = { members: { a, b }, transport: tcp({ codec: jsonCodec() }) };
  const startAs = (id: string) =>
    RaftNode.start({ ...shared, id, storage: files(id), stateMachine: { ...stateMachine } });
  await using first = await startAs("a");
  await using _ = await startAs("b");
  // Only a stored snapshot lets the node compact its first entry.
  await expect.poll(() => first.currentStatus().firstIndex).toBe(2);
});

const overNats = (servers: string) => ({ transport: nats({ servers }) });
const withPeers = { peers: "127.0.0.1:1", listen: "127.0.0.1:1" };

test.each<[string, Options]>([
  ["NATS", overNats("nats://127.0.0.1:1")],
  ["NATS with TLS", overNats("tls://127.0.0.1:1")],
  ["NATS in a worker", { ...overNats("nats://127.0.0.1:1"), worker: true }],
  ["plain TCP", { ...withPeers, transport: tcp({ codec: jsonCodec() }) }],
  ["insecure TCP", { ...withPeers, transport: tcp({ codec: jsonCodec(), insecure: true }) }],
])("QUORATE_SECRET is refused with %s, which wouldn't use it", async (_, options) => {
  vi.stubEnv("QUORATE_SECRET", "a".repeat(64));
  await expect(startWith(options)).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    details: { variable: "QUORATE_SECRET" },
    hint: expect.stringContaining("unset QUORATE_SECRET"),
  });
  expect(readdirSync(".")).toEqual([]);
});

test("an application can pass QUORATE_SECRET to its own TCP transport", async () => {
  const secret = "a".repeat(64);
  vi.stubEnv("QUORATE_SECRET", secret);
  const [address = ""] = await freeAddresses(1);
  const transport = tcp({ codec: jsonCodec(), secret });
  const node = await startWith({ id: "a", members: { a: address }, transport });
  await expect(node.ready()).resolves.toBeUndefined();
});
