// A later release can add a message type: with either codec on either transport, the receiver
// skips the message, keeps the connection and says once that the peer is newer.

import { jsonCodec } from "@quorate/codec-json";
import { msgpackCodec } from "@quorate/codec-msgpack";
import type { Codec, Transport, TransportEvent } from "@quorate/contracts";
import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { type TcpTransport, tcpTransport } from "@quorate/transport-tcp";
import { describe, expect, onTestFinished, test, type TestContext } from "vitest";

/** Heartbeats of this round have their type replaced. */
const changedRound = 1000;

const formats = [
  {
    codec: msgpackCodec(),
    // The type follows the sender's incarnation.
    toNewer: (bytes: Buffer) => bytes.with(bytes.indexOf("new-1") + "new-1".length, 100),
    toGarbage: (bytes: Buffer) => bytes.with(bytes.indexOf("new-1") + "new-1".length, 0xc3),
  },
  {
    codec: jsonCodec(),
    toNewer: (bytes: Buffer) => Buffer.from(String(bytes).replace("heartbeatRequest", "gossip")),
    toGarbage: (bytes: Buffer) => Buffer.from(String(bytes).replace('"heartbeatRequest"', "true")),
  },
];

const networks = {
  async tcp() {
    const transports = new Map<string, TcpTransport>();
    return (nodeId: string, codec: Codec): Transport => {
      const peers = (peer: string) => transports.get(peer)?.address;
      const transport = tcpTransport({ listen: { host: "127.0.0.1", port: 0 }, peers, codec });
      transports.set(nodeId, transport);
      return transport;
    };
  },
  async nats(context: TestContext) {
    skipWithoutNatsServer(context);
    const broker = await NatsServer.start();
    onTestFinished(() => broker.close());
    return (_nodeId: string, codec: Codec): Transport => nats({ servers: broker.url, codec });
  },
};

/** Connects a sender whose messages of `changedRound` pass through `change` to a plain receiver. */
async function connect(
  make: (nodeId: string, codec: Codec) => Transport,
  codec: Codec,
  change: (bytes: Buffer) => Uint8Array,
) {
  const encode: Codec["encode"] = (envelope) => {
    const bytes = codec.encode(envelope);
    const isChanged = "round" in envelope.message && envelope.message.round === changedRound;
    return isChanged ? change(Buffer.from(bytes)) : bytes;
  };
  const [receiver, sender] = [make("old", codec), make("new", { ...codec, encode })];
  onTestFinished(async () => void (await Promise.all([receiver.close(), sender.close()])));
  const rounds: number[] = [];
  const events: TransportEvent[] = [];
  await receiver.start({
    identity: { clusterName: "orders", nodeId: "old", incarnation: "old-1" },
    onMessage: (message) => rounds.push("round" in message ? message.round : -1),
    onEvent: (event) => events.push(event),
  });
  await sender.start({
    identity: { clusterName: "orders", nodeId: "new", incarnation: "new-1" },
    onMessage: () => {},
    onEvent: () => {},
  });
  const send = (round: number, from = "new") =>
    sender.send({ type: "heartbeatRequest", from, to: "old", term: 1, commitIndex: 0, round });
  await eventually(() => {
    send(0);
    expect(rounds).toContain(0);
  });
  const eventsOf = (type: TransportEvent["type"]) => events.filter((one) => one.type === type);
  return { send, rounds, eventsOf };
}

describe.for(["tcp", "nats"] as const)("over %s", (network) => {
  describe.for(formats)("with the $codec.name codec", ({ codec, toNewer, toGarbage }) => {
    test("messages of a newer type are skipped and reported once", async (context) => {
      const make = await networks[network](context);
      const { send, rounds, eventsOf } = await connect(make, codec, toNewer);
      for (const round of [changedRound, 1, changedRound, changedRound, 2]) send(round);
      await eventually(() => expect(rounds.filter((round) => round !== 0)).toEqual([1, 2]));
      expect(eventsOf("incident")).toMatchObject([{ code: "QUORATE_PEER_NEWER", peer: "new" }]);
      expect(eventsOf("garbageReceived")).toEqual([]);
    });

    test("a message whose type no release could write is garbage", async (context) => {
      const { send, eventsOf } = await connect(await networks[network](context), codec, toGarbage);
      send(changedRound);
      await eventually(() => expect(eventsOf("garbageReceived")).toHaveLength(1));
      expect(eventsOf("incident")).toEqual([]);
    });

    test("a newer type doesn't excuse a forged sender", async (context) => {
      const { send, eventsOf } = await connect(await networks[network](context), codec, toNewer);
      send(changedRound, "other");
      await eventually(() => expect(eventsOf("garbageReceived")).toHaveLength(1));
      expect(eventsOf("incident")).toEqual([]);
    });
  });
});
