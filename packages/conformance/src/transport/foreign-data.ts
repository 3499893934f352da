// Tests how a transport handles data that it can't decode, such as garbage or messages from a
// different codec.

import { type Codec, QuorateError, type TransportEvent } from "@quorate/contracts";
import { plainCodec } from "../codec/plain-codec.ts";
import { assertEqual, assertThat, eventually, range } from "../harness.ts";
import { untilDropped } from "./queues.ts";
import type { TransportSuite } from "./session.ts";
import { whyNoTcp } from "./setup.ts";
import { assertOnlyMarkers } from "./test-node.ts";

export const noises: readonly Uint8Array[] = [
  new TextEncoder().encode("GET / HTTP/1.1\r\nHost: example\r\n\r\n"),
  new Uint8Array(64),
  new Uint8Array(64).fill(0xff),
  Uint8Array.from(range(0, 4999)),
];

export function declareForeignData({ lawUnless, options }: TransportSuite): void {
  const noiseLaw = lawUnless(options.sendNoise === undefined ? options.hasNoWire : undefined);
  noiseLaw("reports invalid data, doesn't deliver it, and keeps working", async (session) => {
    assertThat(
      options.sendNoise !== undefined || whyNoTcp(options) === undefined,
      "the `sendNoise` option is set, because the transport doesn't listen on a TCP port",
    );
    const [n1, n2] = await session.connect();
    for (const noise of noises) {
      await (options.sendNoise?.(n2, noise) ?? session.sockets.send(n2.address, noise));
    }
    await eventually(
      () => n2.countEvents("garbageReceived") > 0,
      "invalid data is reported with a `garbageReceived` event",
    );
    await n1.reach(n2, "after the receiver was sent invalid data");
    assertOnlyMarkers(n2, "invalid data is never delivered as a message");
  });

  // Without these events, a peer with the wrong codec looks the same as a dead one. The node would
  // then advise the operator to recover the cluster, which can lose writes.
  const codecLaw = lawUnless(options.hasNoWire);
  codecLaw("names the codec when a peer uses a different one", async ({ add }) => {
    const n1 = await add("n1", { codec: exclusiveCodec("codec-1", 1) }).start();
    const n2 = await add("n2", { codec: exclusiveCodec("codec-2", 2) }).start();
    const isReported = (): boolean => {
      n1.sendHeartbeats("n2", 1);
      n2.sendHeartbeats("n1", 1);
      // Nodes eventually forget about old garbage, so the transport has to keep reporting it.
      return n1.events.some(isRejectionForCodec) || n1.events.filter(isErrorOfCodec).length > 1;
    };
    await eventually(
      () => isReported() || n1.messages.length > 0,
      "a codec mismatch is reported either as repeated `garbageReceived` events with the code " +
        "and message from the codec's error, or as a `peerUnreachable` event that sets " +
        "`isRejection` and names a codec",
    );
    assertEqual(
      n1.messages.length,
      0,
      "the number of messages delivered that the suite's codec can't decode",
    );
  });

  codecLaw("drops and reports a message that the codec can't encode", async ({ add, start }) => {
    const n1 = await add("n1", { codec: failingCodec(1) }).start();
    const n2 = await start("n2");
    await n1.reach(n2);
    n1.sendHeartbeats("n2", 1);
    await untilDropped(n1, "notEncodable");
    await n1.reach(n2, "after the codec failed to encode another message");
  });
}

/** Creates a codec that throws when it's asked to encode the heartbeat with the given round. */
function failingCodec(round: number): Codec {
  const plain = plainCodec();
  return {
    ...plain,
    encode(envelope) {
      const { message } = envelope;
      const fails = message.type === "heartbeatRequest" && message.round === round;
      if (fails) throw new Error("simulated codec failure");
      return plain.encode(envelope);
    },
  };
}

function isErrorOfCodec(event: TransportEvent): boolean {
  if (event.type !== "garbageReceived") return false;
  return event.code === "QUORATE_DECODE_FAILED" && event.detail.includes("codec-1");
}

function isRejectionForCodec(event: TransportEvent): boolean {
  if (event.type !== "peerUnreachable") return false;
  return event.isRejection === true && /codec-[12]/.test(event.detail);
}

/**
 * Creates a codec that prefixes its messages with `mark` and rejects any that start with a
 * different byte.
 */
function exclusiveCodec(name: string, mark: number): Codec {
  const plain = plainCodec({ name });
  return {
    ...plain,
    encode: (envelope) => Uint8Array.of(mark, ...plain.encode(envelope)),
    decode(bytes) {
      if (bytes[0] === mark) return plain.decode(bytes.subarray(1));
      throw new QuorateError({ code: "QUORATE_DECODE_FAILED", message: `Not ${name}.` });
    },
  };
}
