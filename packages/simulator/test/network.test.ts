// The simulated network: its links, its codecs, and its counters for snapshot chunks.
import type { Message } from "@quorate/contracts";
import { describe, expect, test } from "vitest";
import { Network } from "../src/ports/network.ts";
import { Process } from "../src/ports/process.ts";
import { FaultCounter, received } from "../src/ports/wire.ts";
import { nothingReached } from "../src/world/reached.ts";
import { SeededRandom } from "../src/world/random.ts";
import { World } from "../src/world/world.ts";
import { jsonCodec } from "./support/json-codec.ts";

const nothing = new Uint8Array(0);

function chunk(lastIncludedIndex: number, offsetBytes: number): Message {
  const header = { type: "snapshotRequest", from: "n1", to: "n2", term: 1 } as const;
  const snapshot = {
    lastIncludedIndex,
    lastIncludedTerm: 1,
    configuration: nothing,
    sizeBytes: 20,
    checksum: 7,
  };
  return { ...header, ...snapshot, offsetBytes, sequence: 1, data: new Uint8Array(10) };
}

/** Starts n1 and n2. `drain` returns the messages and new links that they have received since. */
async function startPair() {
  const world = new World();
  const network = new Network({
    world,
    random: new SeededRandom(1),
    longestDelayMs: 100,
    report: (_property, finding) => expect.unreachable(finding),
  });
  const log: string[] = [];
  const start = async (nodeId: string) => {
    const transport = network.transport(nodeId, {
      process: new Process(world, { afterTurn: () => {}, delayMs: () => 0 }),
      maxMessageBytes: 1000,
      codec: undefined,
      onReceive: () => {},
      onSend: () => {},
    });
    await transport.start({
      identity: { clusterName: "c", nodeId, incarnation: "i" },
      onMessage: ({ from }) => log.push(`${from} to ${nodeId}`),
      onEvent: ({ type }) => {
        if (type === "peerConnected") log.push(`${nodeId} connected`);
      },
    });
    return transport;
  };
  const drain = async () => {
    await world.run(world.nowMs + 10);
    return log.splice(0);
  };
  return { network, start, drain, n1: await start("n1"), n2: await start("n2") };
}

describe("the address book", () => {
  test("limits sending, but not receiving", async () => {
    const { n1, n2, drain } = await startPair();
    n1.setPeers(new Map());
    n1.send({ type: "timeoutNow", from: "n1", to: "n2", term: 1 });
    n2.send({ type: "timeoutNow", from: "n2", to: "n1", term: 1 });
    expect(await drain()).toEqual(["n2 to n1"]);
  });

  test("gets a new link after a cut, a restart and a change of address", async () => {
    const { network, n1, n2, start, drain } = await startPair();
    n1.setPeers(new Map([["n2", "here"]]));
    n1.setPeers(new Map([["n2", "here"]]));
    expect(await drain()).toEqual(["n1 connected"]);
    const restore = network.cut(["n2>n1"]);
    expect(await drain()).toEqual([]);
    restore();
    expect(await drain()).toEqual(["n1 connected"]);
    await n2.close();
    await start("n2");
    expect(await drain()).toEqual(["n1 connected"]);
    n1.setPeers(new Map([["n2", "there"]]));
    expect(await drain()).toEqual(["n1 connected"]);
  });
});

describe("snapshot chunks are counted", () => {
  test("when they are lost, and other messages are not", () => {
    const counters = { ...nothingReached };
    const chunks = new FaultCounter(counters);
    chunks.lost(chunk(5, 0));
    chunks.lost({ type: "timeoutNow", from: "n1", to: "n2", term: 1 });
    expect(counters).toEqual({ ...nothingReached, chunksLost: 1 });
  });

  test("when they come again", () => {
    const counters = { ...nothingReached };
    const chunks = new FaultCounter(counters);
    for (const offset of [0, 10, 0]) chunks.arrived(chunk(5, offset));
    expect(counters.chunksDuplicated).toBe(1);
  });

  test("when a chunk of another snapshot interrupts a transfer, but not after its end", () => {
    const counters = { ...nothingReached };
    const chunks = new FaultCounter(counters);
    for (const [index, offset] of [
      [5, 0],
      [6, 0],
      [6, 10],
      [7, 0],
    ] as const) {
      chunks.arrived(chunk(index, offset));
    }
    expect(counters.chunksMixed).toBe(1);
  });
});

describe("a message between two builds", () => {
  const data = Uint8Array.of(1, 2);
  const message: Message = {
    type: "appendRequest",
    from: "n1",
    to: "n2",
    term: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [{ index: 1, term: 1, kind: "command", data }],
    leaderCommit: 0,
  };
  const sent = { message, incarnation: "a", clusterName: "c" };

  test("is passed as an object if the builds have no codecs", () => {
    expect(received(sent, undefined)).toBe(sent);
  });

  test("is encoded and decoded if they have codecs, and unchanged commands keep their arrays", () => {
    const read = received({ ...sent, codec: jsonCodec() }, jsonCodec());
    expect(read).toEqual({ message, incarnation: "a" });
    expect(read).not.toHaveProperty(
      "message",
      expect.toSatisfy((one) => one === message),
    );
    expect(read).toMatchObject({
      message: { entries: [{ data: expect.toSatisfy((bytes) => bytes === data) }] },
    });
  });

  test("carries the decoded command if a codec has changed its bytes", () => {
    const spoiling = jsonCodec({
      onWrite: (fields) => ({ ...fields, entries: [{ ...message.entries[0], data: nothing }] }),
    });
    expect(received({ ...sent, codec: spoiling }, jsonCodec())).toMatchObject({
      message: { entries: [{ data: nothing }] },
    });
  });

  test("is named if its reader cannot read it", () => {
    const renaming = jsonCodec({
      onWrite: ({ entries, ...fields }) => ({ ...fields, commands: entries }),
    });
    expect(received({ ...sent, codec: renaming }, jsonCodec())).toEqual({
      problem: expect.stringContaining(`can't decode the "appendRequest" message`),
    });
  });
});
