// `start` and `openDatabase` move a cluster between their default transport and NATS.

import { join } from "node:path";
import { jsonCodec } from "@quorate/codec-json";
import { openDatabase } from "@quorate/sqlite";
import { findFreePorts } from "@quorate/testkit/ports";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { bridgeTransports, healthOf, locks, start } from "quorate";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";

const secret = Buffer.alloc(32, "a test's secret").toString("base64");

afterEach(() => void vi.unstubAllEnvs());

test("a database whose transports run in a worker thread moves to NATS with another codec", {
  timeout: 300_000,
}, async (context) => {
  skipWithoutNatsServer(context);
  await using broker = await NatsServer.start();
  const directory = temporaryDirectory();
  const peers = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const next = () => nats({ servers: broker.url, codec: jsonCodec() });
  const open = (at: number, step: number) => {
    const bridge = (sendOn: "old" | "new") => bridgeTransports({ old: "tcp", new: next(), sendOn });
    const transport = [undefined, bridge("old"), bridge("new"), next()][step];
    vi.stubEnv("QUORATE_SECRET", step < 3 ? secret : undefined);
    const data = join(directory, `${at}`);
    return openDatabase({ data, peers, listen: peers[at], transport, onEvent() {} });
  };
  const databases = await Promise.all([0, 1, 2].map((at) => open(at, 0)));
  onTestFinished(async () => {
    await Promise.all(databases.map((db) => db.close({ timeoutMs: 0 })));
  });
  const counts: unknown[] = [];
  for (const step of [1, 2, 3]) {
    for (const at of [0, 1, 2]) {
      await databases[at]?.close();
      const db = await open(at, step);
      databases[at] = db;
      await db.node.ready();
      await db.sql`create table if not exists steps (step integer)`;
      await db.sql`insert into steps values (${step})`;
      counts.push(...(await db.sql`select count(*) as n from steps`));
    }
  }
  expect(counts).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => ({ n })));
});

test.for(["old", "new"] as const)(
  "TCP still needs a secret for other hosts while the node sends on the %s transport",
  async (sendOn) => {
    const transport = bridgeTransports({
      old: "tcp",
      new: nats({ servers: "127.0.0.1:1" }),
      sendOn,
    });
    const options = { state: { locks: locks.state }, peers: "app.invalid:7101", transport };
    await expect(start(options)).rejects.toThrow("the `secret` option is required");
  },
);

test("a secret is refused if neither transport would use it", async () => {
  vi.stubEnv("QUORATE_SECRET", secret);
  const [old, next] = [nats({ servers: "127.0.0.1:1" }), nats({ servers: "127.0.0.1:2" })];
  const transport = bridgeTransports({ old, new: next, sendOn: "old" });
  await expect(start({ state: { locks: locks.state }, transport })).rejects.toThrow(
    "QUORATE_SECRET",
  );
});

test("a node with `peers` isn't ready if it skips sending on NATS", {
  timeout: 120_000,
}, async (context) => {
  skipWithoutNatsServer(context);
  await using broker = await NatsServer.start();
  const directory = temporaryDirectory();
  const peers = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const open = async (at: number, sendOn?: "old" | "new") => {
    const next = nats({ servers: broker.url });
    const transport = sendOn ? bridgeTransports({ old: "tcp", new: next, sendOn }) : next;
    const place = { data: join(directory, `${at}`), peers, listen: peers[at] };
    const node = await start({ state: { locks: locks.state }, ...place, transport, onEvent() {} });
    onTestFinished(() => node.close({ timeoutMs: 0 }));
    return node;
  };
  const nodes = await Promise.all([open(0, "old"), open(1, "old"), open(2, "old")]);
  await Promise.all(nodes.map((node) => node.ready()));
  await nodes[0].close();

  const early = await open(0);
  const codesOf = (node: typeof early) => healthOf(node).conditions.map(({ code }) => code);
  await expect
    .poll(() => codesOf(early), { timeout: 60_000 })
    .toContain("QUORATE_TRANSPORT_MISMATCH");
  expect(early.raft.currentStatus().transportProblem).toContain("out of step");
  await expect.poll(() => nodes.slice(1).flatMap(codesOf), { timeout: 60_000 }).toEqual([]);

  await early.close();
  await (await open(0, "new")).ready();
});
