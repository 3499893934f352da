// Discovery with a broker that fails, restricts its users, or has other users.

import { readFileSync } from "node:fs";
import { connect } from "@nats-io/transport-node";
import { Authority } from "@quorate/testkit/certificates";
import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, expect, test, vi } from "vitest";
import { nats } from "../src/index.ts";
import { tlsConfig } from "./host-names.ts";
import { type Actor, eventsOf, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

const readme = readFileSync(new URL("../README.md", import.meta.url), "utf8");
const [, sharedUser = ""] = /```hcl\n([^`]*user: orders[^`]*)```/.exec(readme) ?? [];
const config = sharedUser.replaceAll("raft.orders.", "raft.c-1.");

const resolveAt = async ({ transport }: Actor) => transport.discovery?.resolve("");

function start(stage: Stage, nodeId: string): Promise<Actor> {
  const servers = `nats://orders:secret@127.0.0.1:${stage.broker.port}`;
  return stage.start(nodeId, { servers, isDiscoverable: true });
}

test("a lookup fails while the broker is down, and finds all nodes after its restart", async () => {
  await using stage = await Stage.open(config);
  const n1 = await start(stage, "n1");
  await start(stage, "n2");
  await stage.broker.kill();
  await expect(resolveAt(n1)).rejects.toMatchObject({ code: "QUORATE_LOOKUP_FAILED" });
  await stage.broker.restart();
  await expect.poll(() => resolveAt(n1)).toHaveLength(2);
});

test("a node that may not publish its request does not conclude that it is alone", async () => {
  await using stage = await Stage.open(config.replace('publish: ["raft', 'publish: ["other'));
  await expect(resolveAt(await start(stage, "n1"))).rejects.toThrow('publish to "raft.c-1.>"');
});

test("a node that may not receive requests does not start", async () => {
  await using stage = await Stage.open(config.replaceAll("c-1.>", "c-1.n1.*"));
  await expect(start(stage, "n1")).rejects.toThrow('subscribe to "raft.c-1.=nodes.all"');
});

test("noise is reported, and a node on another machine makes a local broker remote", async () => {
  await using stage = await Stage.open();
  const n1 = await start(stage, "n1");
  expect(n1.transport.isRemote).toBe(false);
  const other = await connect({ servers: stage.broker.url });
  const request = { nodeId: "n2", incarnation: "i", address: "1@10.0.0.2", machine: "elsewhere" };
  for (const data of ["{", "null", JSON.stringify(request)]) {
    other.publish("raft.c-1.=nodes.all", data);
  }
  await other.drain();
  await eventually(() => expect(n1.transport.isRemote).toBe(true));
  await eventually(() => expect(eventsOf(n1, "garbageReceived")).not.toEqual([]));
});

test("a local broker isn't known to be local until it has answered", async () => {
  await using stage = await Stage.open();
  const n1 = stage.prepare("n1");
  expect(n1.transport.isRemote).toBeUndefined();
  await n1.start();
  await eventually(() => expect(n1.transport.isRemote).toBe(false));
});

test.each(["plain text", "TLS", "the application's connection"])(
  "a local broker in a NATS cluster is remote over %s, even while the other brokers are down",
  async (route) => {
    const authority = new Authority();
    const isTls = route === "TLS";
    const cluster = 'cluster { name: c, listen: "127.0.0.1:-1" }';
    await using stage = await Stage.open(`${cluster}\n${isTls ? tlsConfig(authority) : ""}`);
    const n1 = await stage.start("n1", {
      ...(isTls && { servers: `tls://localhost:${stage.broker.port}`, tls: { ca: authority.pem } }),
      ...(route.endsWith("connection") && { connection: await stage.connect() }),
    });
    await eventually(() => expect(n1.transport.isConnected).toBe(true));
    expect(n1.transport.isRemote).toBe(true);
  },
);

test.each([
  [{ subjectPrefix: "raft.shop" }, true],
  [{ subjectPrefix: "raft" }, false],
  [{ subjectPrefix: "raft.shop", isDiscoverable: true }, false],
])(
  "a local broker may be a leaf node, so with %j, `isRemote` is %s",
  async (settings, isRemote) => {
    await using stage = await Stage.open('leafnodes { listen: "127.0.0.1:-1" }');
    const n1 = await stage.start("n1", settings);
    await eventually(() => expect(n1.transport.isConnected).toBe(true));
    expect(n1.transport.isRemote).toBe(isRemote);
  },
);

test("a path with an unexpanded variable is refused", () => {
  const credentialsFile = "/run/${APP}/nats.creds";
  expect(() => nats({ servers: "nats://127.0.0.1", credentialsFile })).toThrow("credentialsFile");
});

test("a broker beyond loopback requires subjectPrefix, because others may use it too", () => {
  const servers = ["nats://127.0.0.1", "tls://broker.internal"];
  expect(() => nats({ servers })).toThrow("`subjectPrefix` is required");
  expect(nats({ servers, subjectPrefix: "orders-staging" })).toHaveProperty("isRemote", true);
});

test("without subjectPrefix, nodes of different directories do not find each other", async () => {
  await using stage = await Stage.open();
  const shop = await stage.start("n1", { isDiscoverable: true });
  const cwd = vi.spyOn(process, "cwd").mockReturnValue("/srv/blog");
  const blog = stage.prepare("n2", { isDiscoverable: true });
  cwd.mockRestore();
  await blog.start();

  await expect(resolveAt(blog)).rejects.toThrow("subjectPrefix");
  await expect(resolveAt(shop)).rejects.toThrow("/srv/blog");
  await blog.transport.close();
  await expect.poll(() => resolveAt(shop)).toHaveLength(1);
});

test("without subjectPrefix, a node does not find the nodes behind a relaying broker", async () => {
  await using stage = await Stage.open();
  const n1 = await stage.start("n1", { isDiscoverable: true });
  const relay = await connect({ servers: stage.broker.url });
  const node = { nodeId: "n2", incarnation: "i", address: "1@10.0.0.2", machine: "elsewhere" };
  relay.publish("raft.c-1.n1.=nodes", JSON.stringify({ ...node, directory: process.cwd() }));
  await relay.drain();
  await expect(resolveAt(n1)).rejects.toThrow("elsewhere");
});

test("a node that names the default prefix ignores the nodes that have not chosen it", async () => {
  await using stage = await Stage.open();
  const chosen = await stage.start("n1", { isDiscoverable: true, subjectPrefix: "raft" });
  const stray = await stage.start("n2", { isDiscoverable: true });
  expect(await resolveAt(chosen)).toHaveLength(1);
  await expect(resolveAt(stray)).rejects.toThrow("subjectPrefix");
});
