// Resets connections after each byte of each kind of frame, with and without TLS. The servers must
// reconnect, and must deliver only messages that were sent.

import { plainCodec } from "@quorate/conformance";
import { handshakeFrame, headerBytes, rejectionFrame } from "@quorate/connection";
import type { Lane } from "@quorate/contracts";
import { lanes } from "@quorate/contracts/adapter-kit";
import { byDepth } from "@quorate/repo/depth";
import { afterAll, describe, expect, test, vi } from "vitest";
import { Authority, Files } from "./authority.ts";
import { type Cut, Cutter, type CutPolicy } from "./cutter.ts";
import {
  type Actor,
  addressOf,
  append,
  beat,
  chunk,
  eventOf,
  type Message,
  Stage,
} from "./stage.ts";

const authority = new Authority();
const files = new Map(
  ["n1", "n2", "n3", "n4", "n5"].map((nodeId) => [
    nodeId,
    new Files({ ca: authority.pem, ...authority.issue({ nodeId }) }),
  ]),
);
afterAll(() => {
  for (const set of files.values()) set[Symbol.dispose]();
});

/** Returns one message to n2 for each lane. */
const messagesOf = (nodeId: string): Readonly<Record<Lane, Message>> => ({
  control: beat(nodeId, "n2"),
  append: append(nodeId, "n2", 50),
  snapshot: chunk(nodeId, "n2", 20),
});
const messages = messagesOf("n1");
const codec = plainCodec();
const identityOf = (nodeId: string) => ({ clusterName: "c-1", nodeId, incarnation: `${nodeId}-i` });

const helloOn = (lane: Lane) => ({
  maxMessageBytes: 8 * 1024 * 1024,
  keepAliveMs: 10,
  ...identityOf("n1"),
  expects: "n2",
  lane,
  versions: [1],
  codec,
});

/** The length of each frame, as the servers of this file write them. */
const sizes = {
  hello: (lane: Lane) => handshakeFrame("hello", helloOn(lane)).length,
  message: (lane: Lane) =>
    headerBytes +
    codec.encode({ clusterName: "c-1", incarnation: "n1-i", message: messages[lane] }).length,
  welcome: handshakeFrame("welcome", { ...identityOf("n2"), version: 1 }).length,
  rejection: rejectionFrame({
    code: "QUORATE_CLUSTER_MISMATCH",
    detail: 'node "n1" belongs to cluster "c-1", not "c-2"',
    clusterName: "c-2",
    nodeId: "n2",
  }).length,
  ping: headerBytes,
  alive: headerBytes,
};

/** These tests open thousands of connections, which takes long on a slow machine. */
const deadline = { timeout: 500_000, interval: 5 };

/** Starts n2 behind a cutter. n2 dials no peer, and the other servers redial it without a pause. */
async function wired(
  stage: Stage,
  settings: {
    readonly isEncrypted?: boolean;
    readonly clusterOfN2?: string;
    readonly keepAliveMs?: number;
  } = {},
) {
  const tlsOf = (nodeId: string) => {
    const paths = files.get(nodeId)?.paths;
    return settings.isEncrypted === true && paths !== undefined ? { tls: paths } : {};
  };
  const timeouts = { keepAliveMs: settings.keepAliveMs ?? 10, idleMs: 60_000 };
  const nowhere = { host: "127.0.0.1", port: 1 };
  const identity = { clusterName: settings.clusterOfN2 ?? "c-1" };
  const n2 = await stage.start("n2", { ...tlsOf("n2"), identity, timeouts, peers: () => nowhere });
  const cutter = await Cutter.between(addressOf(n2));
  const begin = (nodeId = "n1") => {
    const peers = { n2: cutter.address };
    return stage.start(nodeId, {
      ...tlsOf(nodeId),
      timeouts,
      backoff: { minMs: 1, maxMs: 1 },
      peers,
    });
  };
  return { n2, cutter, begin, [Symbol.asyncDispose]: () => cutter[Symbol.asyncDispose]() };
}

/**
 * The most bytes that a server sends on one encrypted connection with one message. Pings would add
 * to it on a slow machine.
 */
async function encryptedBytes(): Promise<number> {
  await using stage = new Stage();
  await using wire = await wired(stage, { isEncrypted: true, keepAliveMs: 20_000 });
  const n1 = await wire.begin();
  for (const lane of lanes) n1.transport.send(messages[lane]);
  await vi.waitFor(() => expect(wire.n2.messages.length).toBe(lanes.length), deadline);
  return wire.cutter.longest;
}

/** Returns the first and the last position at which the connections of a lane are cut. */
type Range = (lane: Lane) => readonly [from: number, to: number];

/**
 * Cuts each connection of a lane one byte later than the one before; those after the last stay
 * whole.
 */
function everyByte(of: Cut["of"], range: Range, onCut: (lane: Lane) => void = () => {}) {
  const next = new Map(lanes.map((lane) => [lane, range(lane)[0]]));
  const total = lanes.reduce((sum, lane) => sum + 1 + range(lane)[1] - range(lane)[0], 0);
  const cutPolicy: CutPolicy = (hello) => {
    const lane = lanes.find((one) => hello.includes(`"lane":"${one}"`)) ?? "control";
    const afterBytes = next.get(lane) ?? 1;
    if (afterBytes > range(lane)[1]) return undefined;
    next.set(lane, afterBytes + 1);
    onCut(lane);
    return { of, afterBytes };
  };
  return { cutPolicy, total };
}

/** Expects that new messages arrive on every lane, and that earlier messages never arrive. */
async function expectWhole(n1: Actor, n2: Actor): Promise<void> {
  const last = [beat("n1", "n2", 2), append("n1", "n2", 51), chunk("n1", "n2", 21)];
  await vi.waitFor(() => {
    for (const message of last) n1.transport.send(message);
    expect(asTexts(n2.messages)).toEqual(asTexts(last));
  }, deadline);
}

/** Returns the distinct messages as strings. */
function asTexts(given: readonly Message[]): readonly string[] {
  return [...new Set(given.map((message) => JSON.stringify(message)))].toSorted();
}

describe("connections that are reset after any byte of", () => {
  test("a hello, or a message on any lane, deliver nothing of it", async () => {
    await using stage = new Stage();
    await using wire = await wired(stage);
    const { n2, cutter, begin } = wire;
    const actors: Actor[] = [];
    const send = (lane: Lane) => actors[0]?.transport.send(messages[lane]);
    const range: Range = (lane) => [1, sizes.hello(lane) + sizes.message(lane) - 1];
    const { cutPolicy, total } = everyByte("dialler", range, send);
    cutter.cutPolicy = cutPolicy;
    const n1 = await begin();
    actors.push(n1);
    await vi.waitFor(() => expect(cutter.cuts).toBe(total), deadline);
    await expectWhole(n1, n2);
    // One event for each byte of a hello proves that each cut hello arrived before its reset.
    const unfinished = n2.events.filter(({ type }) => type === "garbageReceived").length;
    expect(unfinished).toBe(lanes.reduce((sum, lane) => sum + sizes.hello(lane) - 1, 0));
  });

  test("a ping are reopened", async () => {
    await using stage = new Stage();
    await using wire = await wired(stage);
    const { n2, cutter, begin } = wire;
    const range: Range = (lane) => [sizes.hello(lane) + 1, sizes.hello(lane) + sizes.ping - 1];
    const { cutPolicy, total } = everyByte("dialler", range);
    cutter.cutPolicy = cutPolicy;
    const n1 = await begin();
    await vi.waitFor(() => expect(cutter.cuts).toBe(total), deadline);
    await expectWhole(n1, n2);
    expect(eventOf(n2, "garbageReceived")).toBeUndefined();
  });

  test("a welcome, or an alive frame, are reopened", async () => {
    await using stage = new Stage();
    await using wire = await wired(stage);
    const { n2, cutter, begin } = wire;
    const { cutPolicy, total } = everyByte("acceptor", () => [1, sizes.welcome + sizes.alive - 1]);
    cutter.cutPolicy = cutPolicy;
    const n1 = await begin();
    await vi.waitFor(() => expect(cutter.cuts).toBe(total), deadline);
    await expectWhole(n1, n2);
    expect(eventOf(n1, "garbageReceived")).toBeUndefined();
  });

  test("a rejection are reopened until the rejection arrives, and then until the hello is accepted", async () => {
    await using stage = new Stage();
    await using wire = await wired(stage, { clusterOfN2: "c-2" });
    const { n2, cutter, begin } = wire;
    const { cutPolicy, total } = everyByte("acceptor", () => [1, sizes.rejection - 1]);
    cutter.cutPolicy = cutPolicy;
    const n1 = await begin();
    await vi.waitFor(() => expect(cutter.cuts).toBe(total), deadline);
    await vi.waitFor(
      () => expect(n1.events.at(-1)).toMatchObject({ code: "QUORATE_CLUSTER_MISMATCH" }),
      deadline,
    );
    await n2.transport.close();
    const corrected = await stage.start("n2", { listen: addressOf(n2), peers: {} });
    await expectWhole(n1, corrected);
  });

  test("a TLS handshake, or the records behind it, are reopened, and messages arrive unchanged", async () => {
    const whole = await encryptedBytes();
    await using stage = new Stage();
    await using wire = await wired(stage, { isEncrypted: true });
    const { n2, cutter, begin } = wire;
    // Several at once: a TLS handshake is mostly waiting.
    const diallers = await Promise.all(["n1", "n3", "n4", "n5"].map((nodeId) => begin(nodeId)));
    const sendAll = (): void => {
      for (const { nodeId, transport } of diallers) {
        for (const lane of lanes) transport.send(messagesOf(nodeId)[lane]);
      }
    };
    const kinds = diallers.flatMap(({ nodeId }) => Object.values(messagesOf(nodeId)));
    const stepBytes = byDepth({ normal: 11, deep: 1 });
    const cuts = Math.floor(whole / stepBytes);
    let next = 1;
    cutter.cutPolicy = () => {
      if (next > cuts) return undefined;
      sendAll();
      return { of: "dialler", afterBytes: stepBytes * next++ };
    };
    cutter.cutAll();
    await vi.waitFor(() => expect(cutter.cuts).toBe(cuts), deadline);
    expect(asTexts(kinds)).toEqual(expect.arrayContaining([...asTexts(n2.messages)]));
    n2.messages.length = 0;
    await vi.waitFor(() => {
      sendAll();
      expect(asTexts(n2.messages).length).toBeGreaterThanOrEqual(kinds.length);
    }, deadline);
    expect(asTexts(n2.messages)).toEqual(asTexts(kinds));
  });
});
