// `setPeers` changes the peers while servers run. Peers are dialled, and any server may connect.

import { formatHostPort } from "@quorate/contracts/adapter-kit";
import { eventually } from "@quorate/testkit/eventually";
import { describe, expect, test } from "vitest";
import { RawServer } from "./raw-peer.ts";
import { type Actor, addressOf, beat, eventOf, Stage } from "./stage.ts";

/** Options for servers that start without peers. */
const alone = { peers: {} } as const;

/** Servers whose pause after a failed attempt outlasts the test. */
const patient = { backoff: { minMs: 600_000, maxMs: 600_000 } } as const;
const nowhere = { host: "127.0.0.1", port: 1 } as const;

/** Returns the argument of `setPeers` for these servers. */
function peersOf(...actors: readonly Actor[]): ReadonlyMap<string, string> {
  return new Map(actors.map((actor) => [actor.nodeId, formatHostPort(addressOf(actor))]));
}

describe("a node that becomes a peer", () => {
  test("is dialled at its address before any message is sent", async () => {
    await using stage = new Stage();
    const [n1, n2] = [await stage.start("n1", alone), await stage.start("n2", alone)];
    n1.transport.setPeers(peersOf(n1, n2));
    n2.transport.setPeers(peersOf(n1, n2));
    await eventually(() => expect(eventOf(n1, "peerConnected")?.peer).toBe("n2"));
    await eventually(() => expect(eventOf(n2, "peerConnected")?.peer).toBe("n1"));
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(n2.messages).toEqual([beat("n1", "n2")]));
  });

  test("receives the next message, even if attempts to reach it failed before", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", patient);
    stage.tell("n2", nowhere);
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
    const n2 = await stage.start("n2");
    n1.transport.setPeers(peersOf(n2));
    n1.transport.send(beat("n1", "n2", 2));
    await eventually(() => expect(n2.messages).toEqual([beat("n1", "n2", 2)]));
  });

  test("receives the next message at the address at which an earlier attempt failed", async () => {
    await using stage = new Stage();
    await using n2 = await RawServer.listen("n2");
    const welcome = n2.respond;
    n2.respond = ({ socket }) => socket.destroy();
    const n1 = await stage.start("n1", { ...patient, peers: () => n2.address });
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(n2.connections.filter((raw) => raw.isClosed)).toHaveLength(3));
    await eventually(() => expect(n1.transport.queuedBytes("n2")).toBe(0));
    n2.connections.splice(0);
    n2.respond = welcome;
    n1.transport.setPeers(new Map([["n2", undefined]]));
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(n2.lane("control")?.count("message")).toBe(1));
  });

  test("is reported as unreachable if its address is invalid", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", alone);
    n1.transport.setPeers(new Map([["n2", "somewhere"]]));
    await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
    expect(eventOf(n1, "peerUnreachable")?.detail).toMatch(/"n2".* invalid address "somewhere"/);
  });
});

describe("a peer", () => {
  test("that is removed keeps only the connections that it opened", async () => {
    await using stage = new Stage();
    const [n1, n2] = [await stage.start("n1", alone), await stage.start("n2", alone)];
    for (const actor of [n1, n2]) actor.transport.setPeers(peersOf(n1, n2));
    await eventually(() => expect(eventOf(n2, "peerConnected")).toBeDefined());
    await eventually(() => expect(eventOf(n1, "peerConnected")).toBeDefined());
    n1.transport.setPeers(new Map());
    expect(n1.events.at(-1)).toMatchObject({
      type: "peerDisconnected",
      detail: expect.stringContaining('"n2" is no longer a peer'),
    });
    n2.transport.send(beat("n2", "n1"));
    await eventually(() => expect(n1.messages).toEqual([beat("n2", "n1")]));
    expect(eventOf(n2, "peerDisconnected")).toBeUndefined();
    expect(n1.transport.queuedBytes("n2")).toBe(0);
  });

  test("that has moved receives the next message, and is reported as connected again", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { ...alone, ...patient });
    const n2 = await stage.start("n2", alone);
    n1.transport.setPeers(peersOf(n2));
    await eventually(() => expect(eventOf(n1, "peerConnected")).toBeDefined());
    await n2.transport.close();
    await eventually(() => expect(eventOf(n1, "peerDisconnected")).toBeDefined());
    const moved = await stage.start("n2", alone);
    n1.transport.setPeers(peersOf(moved));
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(moved.messages).toEqual([beat("n1", "n2")]));
    await eventually(() => expect(n1.events.at(-1)?.type).toBe("peerConnected"));
  });

  test("that connects is dialled without waiting for the end of a pause", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", patient);
    n1.transport.setPeers(new Map([["n2", undefined]]));
    expect(eventOf(n1, "peerUnreachable")).toBeDefined();
    const n2 = await stage.start("n2");
    n2.transport.send(beat("n2", "n1"));
    await eventually(() => expect(eventOf(n1, "peerConnected")).toBeDefined());
  });

  test("that stays where it is keeps its connections", async () => {
    await using stage = new Stage();
    const [n1, n2] = [await stage.start("n1", alone), await stage.start("n2", alone)];
    for (const actor of [n1, n2]) actor.transport.setPeers(peersOf(n1, n2));
    await eventually(() => expect(eventOf(n1, "peerConnected")).toBeDefined());
    await eventually(() => expect(eventOf(n2, "peerConnected")).toBeDefined());
    for (const actor of [n1, n2]) actor.transport.setPeers(peersOf(n2, n1));
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(n2.messages).toEqual([beat("n1", "n2")]));
    expect([...n1.events, ...n2.events].map((event) => event.type)).toEqual([
      "peerConnected",
      "peerConnected",
    ]);
  });
});
