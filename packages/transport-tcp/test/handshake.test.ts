// Both sides of a handshake detect each mistake in the settings, and report it once.

import { plainCodec } from "@quorate/conformance";
import { encodeFrame } from "@quorate/connection";
import { fullCodeOf } from "@quorate/contracts";
import { eventually } from "@quorate/testkit/eventually";
import { expect, test } from "vitest";
import { addressOf, append, beat, eventOf, Stage } from "./stage.ts";
import { helloBytes, messageBytes, RawPeer, RawServer } from "./raw-peer.ts";

test("nodes of two clusters reject each other, and both report it", async () => {
  await using stage = new Stage();
  const n1 = await stage.start("n1", { identity: { clusterName: "7c1e" } });
  const n2 = await stage.start("n2", { identity: { clusterName: "9f02" } });
  n1.transport.send(beat("n1", "n2"));
  await eventually(() => expect(n1.events.length && n2.events.length).toBeTruthy());
  const { port } = addressOf(n2);
  expect(n1.events).toEqual([
    {
      type: "peerUnreachable",
      peer: "n2",
      code: "QUORATE_CLUSTER_MISMATCH",
      detail: expect.stringMatching(`127.0.0.1:${port} expecting node "n2".* "7c1e".* "9f02"`),
      isRejection: true,
    },
  ]);
  expect(n2.events).toEqual([
    {
      type: "peerRejected",
      peer: "n1",
      from: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
      code: "QUORATE_CLUSTER_MISMATCH",
      detail: expect.stringMatching(/"n1".* "7c1e", not "9f02"/),
    },
  ]);
  expect(n2.messages).toEqual([]);
});

test("the failure for a mistyped peer address names the node that responded", async () => {
  await using stage = new Stage();
  const n1 = await stage.start("n1");
  const n3 = await stage.start("n3");
  stage.tell("n2", addressOf(n3));
  n1.transport.send(beat("n1", "n2"));
  await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
  expect(eventOf(n1, "peerUnreachable")).toMatchObject({
    code: "QUORATE_NODE_MISMATCH",
    reason: "peer",
    detail: expect.stringMatching(`127.0.0.1:${addressOf(n3).port} expecting node "n2".* "n3"$`),
  });
  expect(eventOf(n1, "peerUnreachable")).not.toHaveProperty("isRejection");
  expect(eventOf(n3, "peerRejected")).toMatchObject({
    peer: "n1",
    code: "QUORATE_NODE_MISMATCH",
    reason: "peer",
  });
});

test("a node detects that a peer address is its own", async () => {
  await using stage = new Stage();
  const n1 = await stage.start("n1");
  stage.tell("n2", addressOf(n1));
  n1.transport.send(beat("n1", "n2"));
  await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
  expect(eventOf(n1, "peerUnreachable")?.detail).toMatch(
    /expecting node "n2".* "n1" \(this node\)/,
  );
});

test.each([
  ["another codec", plainCodec({ name: "other" }), /"n1" .* as other 1/],
  [
    "a newer codec version",
    plainCodec({ version: 2 }),
    /"n1" .* as plain 2.* plain up to version 1/,
  ],
])("a peer with %s is rejected", async (_what, codec, detail) => {
  await using stage = new Stage();
  const n1 = await stage.start("n1", { codec });
  const n2 = await stage.start("n2");
  n1.transport.send(beat("n1", "n2"));
  await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
  expect(eventOf(n1, "peerUnreachable")?.code).toBe("QUORATE_VERSION_MISMATCH");
  expect(eventOf(n1, "peerUnreachable")?.isRejection).toBe(true);
  expect(eventOf(n1, "peerUnreachable")?.detail).toMatch(detail);
  expect(eventOf(n2, "peerRejected")?.detail).toMatch(detail);
});

test.each([
  ["another protocol version", { versions: [9] }, "QUORATE_VERSION_MISMATCH"],
  ["another cluster", { clusterName: "other" }, "QUORATE_CLUSTER_MISMATCH"],
  ["another node expected", { expects: "n7" }, "QUORATE_NODE_MISMATCH/peer"],
  ["this server's own name", { nodeId: "n1" }, "QUORATE_DUPLICATE_ID"],
])(
  "a hello with %s gets a rejection with a code and the connection ends",
  async (_what, changes, code) => {
    await using stage = new Stage();
    const n1 = await stage.start("n1");
    const raw = await RawPeer.dial(addressOf(n1));
    raw.socket.write(helloBytes(changes));
    await raw.closed;
    const [rejection = "{}"] = raw.texts("rejection");
    expect(JSON.parse(rejection)).toMatchObject({ nodeId: "n1", clusterName: "c-1" });
    expect(fullCodeOf(JSON.parse(rejection))).toBe(code);
    expect(fullCodeOf(eventOf(n1, "peerRejected"))).toBe(code);
  },
);

test.each([
  ["another node", { nodeId: "n5" }, "QUORATE_NODE_MISMATCH/peer", /expecting node "n2".* "n5"/],
  [
    "another cluster",
    { clusterName: "x" },
    "QUORATE_CLUSTER_MISMATCH",
    /cluster "c-1".* cluster "x"/,
  ],
  [
    "a version that was not offered",
    { version: 2 },
    "QUORATE_VERSION_MISMATCH",
    /chose protocol version 2/,
  ],
])(
  "a peer that welcomes everybody as %s is not trusted",
  async (_what, changes, fullCode, detail) => {
    const [code = "", reason] = fullCode.split("/");
    await using stage = new Stage();
    await using peer = await RawServer.listen("n2");
    const welcome = { clusterName: "c-1", nodeId: "n2", incarnation: "i", version: 1, ...changes };
    peer.respond = ({ socket }) =>
      socket.write(encodeFrame("welcome", Buffer.from(JSON.stringify(welcome))));
    const n1 = await stage.start("n1", { peers: { n2: peer.address } });
    await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
    expect(eventOf(n1, "peerUnreachable")).toMatchObject({
      code,
      ...(reason && { reason }),
      detail: expect.stringMatching(detail),
    });
  },
);

test("a peer is reached while another process with its id is connected", async () => {
  await using stage = new Stage();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  const namesake = await RawPeer.dial(addressOf(n1));
  namesake.socket.write(helloBytes({ incarnation: "another" }));
  await eventually(() => expect(namesake.count("welcome")).toBe(1));
  n1.transport.send(beat("n1", "n2"));
  await eventually(() => expect(n2.messages).toEqual([beat("n1", "n2")]));
});

test("a peer that reconnects while its old connection is still open is accepted", async () => {
  await using stage = new Stage();
  const n1 = await stage.start("n1");
  stage.tell("n2", addressOf(n1));
  const old = await RawPeer.dial(addressOf(n1));
  old.socket.write(helloBytes());
  await eventually(() => expect(old.count("welcome")).toBe(1));
  const fresh = await RawPeer.dial(addressOf(n1));
  fresh.socket.write(Buffer.concat([helloBytes(), messageBytes(beat("n2", "n1", 5))]));
  await eventually(() => expect(n1.messages).toEqual([beat("n2", "n1", 5)]));
});

test("a repeated rejection is reported once", async () => {
  await using stage = new Stage();
  const n2 = await stage.start("n2", { identity: { clusterName: "other" } });
  let attempts = 0;
  const lookUp = () => {
    attempts += 1;
    return addressOf(n2);
  };
  const n1 = await stage.start("n1", { peers: lookUp });
  n1.transport.send(beat("n1", "n2"));
  await eventually(() => expect(attempts).toBeGreaterThan(10));
  expect(n1.events.length).toBe(1);
  expect(n2.events.length).toBe(1);
});

test.each([
  ["in another peer's name", messageBytes(beat("n3", "n1"))],
  ["for another node", messageBytes(beat("n2", "n3"))],
  ["of another cluster", messageBytes(beat("n2", "n1"), { clusterName: "other" })],
  ["of another incarnation", messageBytes(beat("n2", "n1"), { incarnation: "other" })],
  ["over the limit of its lane", messageBytes(append("n2", "n1", 70_000))],
])("a message %s ends the connection and is not delivered", async (_what, bytes) => {
  await using stage = new Stage();
  const n1 = await stage.start("n1");
  stage.tell("n2", addressOf(n1));
  const raw = await RawPeer.dial(addressOf(n1));
  raw.socket.write(Buffer.concat([helloBytes(), bytes, messageBytes(beat("n2", "n1"))]));
  await raw.closed;
  expect(n1.messages).toEqual([]);
  expect(eventOf(n1, "garbageReceived")?.from).toMatch(/^n2 \(127\.0\.0\.1:\d+\)$/);
  expect(eventOf(n1, "garbageReceived")?.peer).toBe("n2");
});

test("names that do not fit into a handshake are rejected at start", async () => {
  await using stage = new Stage();
  await expect(
    stage.start("n1", { identity: { clusterName: "x".repeat(1000) } }),
  ).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringContaining("too long"),
  });
});

test("names from an unauthenticated node are reported without control characters", async () => {
  await using stage = new Stage();
  const n1 = await stage.start("n1");
  const raw = await RawPeer.dial(addressOf(n1));
  raw.socket.write(helloBytes({ nodeId: "evil\u001b[2J\n", clusterName: "x\r\ny" }));
  await raw.closed;
  expect(eventOf(n1, "peerRejected")).toMatchObject({
    peer: "evil?[2J?",
    detail: 'node "evil?[2J?" belongs to cluster "x??y", not "c-1"',
  });
});
