// Tests messages sent between separate codec instances over a network that drops, duplicates and
// reorders them. A single instance decoding its own messages in order would never reveal state
// that's shared between messages.

import { type Codec, type Envelope, messageOf } from "@quorate/contracts";
import type { DecoderJob } from "../child/protocol.ts";
import { assertEqual, assertThat, failureOf, range, SeededRandom } from "../harness.ts";
import { corruptedInput } from "./fuzz.ts";
import { mapBytes, randomEnvelope, sampleEnvelopes, withData } from "./sample-envelopes.ts";
import { type CodecSuite, copyOf, decodeEachAlone } from "./session.ts";

type Sent = { readonly envelope: Envelope; readonly bytes: Uint8Array };

export function declareNetwork(suite: CodecSuite): void {
  declareDeliveries(suite);
  declareDisturbances(suite);
  declareHiddenTables(suite);
  declareOtherProcess(suite);
}

function declareDeliveries({ lawOf, options, seeds }: CodecSuite): void {
  const law = lawOf("noState");
  const { makeCodec } = options;

  law("messages can be decoded by another instance", (sender) => {
    const receiver = makeCodec();
    assertThat(receiver !== sender, "`makeCodec` returns a new instance on every call");
    for (const sent of sendAll(sender, traffic(seeds.seed))) {
      assertReceives(receiver, sent, "Another instance");
    }
  });

  law("messages can be decoded by a new instance that missed all earlier messages", (sender) => {
    const sent = sendAll(sender, traffic(seeds.seed));
    const messages = sent.map(({ bytes }) => bytes);
    const decoded = decodeEachAlone(options, messages);
    for (const [position, { envelope }] of sent.entries()) {
      assertEqual(decoded[position], envelope, `message ${position}, as decoded by a new instance`);
    }
  });

  law("tolerates dropped, duplicated and reordered messages", (sender) => {
    const random = new SeededRandom(seeds.seed);
    const sent = sendAll(sender, traffic(seeds.seed));
    const receiver = makeCodec();
    for (const position of sent.keys()) {
      const delivered = random.pick(sent);
      assertReceives(receiver, delivered, `On delivery ${position}, the receiver`);
      if (random.chance(0.2)) {
        assertReceives(receiver, delivered, "On a duplicate delivery, the receiver");
      }
    }
  });

  law("a single instance can talk to several peers while nodes restart", () => {
    const random = new SeededRandom(seeds.seed);
    const nodes = range(1, 3).map((number) => ({ id: `n${number}`, codec: makeCodec() }));
    const inFlight: (Sent & { readonly receiver: (typeof nodes)[number] })[] = [];
    for (const { message, ...identity } of traffic(seeds.seed)) {
      const sender = random.pick(nodes);
      const receiver = random.pick(nodes.filter((node) => node !== sender));
      const envelope = { ...identity, message: { ...message, from: sender.id, to: receiver.id } };
      inFlight.push({ ...send(sender.codec, envelope), receiver });
      if (random.chance(0.1)) random.pick(nodes).codec = makeCodec();
      const delivered = random.pick(inFlight.slice(-5));
      assertReceives(delivered.receiver.codec, delivered, delivered.receiver.id);
    }
  });
}

function declareDisturbances({ lawOf, options, seeds }: CodecSuite): void {
  const law = lawOf("noState");

  law("decodes a valid message after receiving garbage", async (sender) => {
    const random = new SeededRandom(seeds.seed);
    const receiver = options.makeCodec();
    for (const sent of sendAll(sender, traffic(seeds.seed))) {
      const truncated = sent.bytes.slice(0, random.integer(0, sent.bytes.length - 1));
      for (const garbage of [truncated, corruptedInput(random, [sent.bytes])]) {
        // Ignore the outcome here, since the tests in rejections.ts cover how garbage is rejected.
        await failureOf(Promise.resolve().then(() => receiver.decode(garbage)));
        assertReceives(receiver, sent, "After receiving garbage, the receiver");
      }
    }
  });

  law("encodes a valid message after rejecting an oversized one", async (receiver) => {
    const sender = options.makeLimited(4096);
    const tooLarge = mapBytes(withData(0), () => new SeededRandom(seeds.seed).bytes(8192));
    await failureOf(Promise.resolve().then(() => sender.encode(tooLarge)));
    assertReceives(receiver, send(sender, withData(40)), "After a failed `encode`, the receiver");
  });
}

/**
 * Detects lookup tables kept in module-level variables. Every instance in the process can see such
 * a table, so round trips would still succeed. Instead, check that each message is large enough to
 * contain its own IDs and data.
 */
function declareHiddenTables({ lawOf, seeds }: CodecSuite): void {
  lawOf("noState")(
    "includes IDs and data in every message instead of using a shared table",
    (codec) => {
      const random = new SeededRandom(seeds.seed);
      const empty = withData(0);
      const { message } = empty;
      // Each value contains 256 random bytes, so it can't be compressed.
      const id = () => String.fromCharCode(...random.bytes(256));
      const carriers: Readonly<Record<string, Envelope>> = {
        clusterName: { ...empty, clusterName: id() },
        incarnation: { ...empty, incarnation: id() },
        from: { ...empty, message: { ...message, from: id() } },
        to: { ...empty, message: { ...message, to: id() } },
        "the entry data": mapBytes(empty, () => random.bytes(256)),
      };
      const emptyBytes = codec.encode(empty).length;
      // Cap the threshold, because in a fixed-width format even an empty message is large and
      // doesn't grow with its values.
      const leastBytes = Math.min(emptyBytes + 128, 1024);
      for (const [field, envelope] of Object.entries(carriers)) {
        const sizes = range(1, 3).map(() => codec.encode(envelope).length);
        const sizeBytes = Math.min(...sizes);
        assertThat(
          sizeBytes >= leastBytes,
          `every message includes ${field}, but putting 256 random bytes there only added ` +
            `${sizeBytes - emptyBytes} bytes to the message`,
        );
      }
    },
  );
}

function declareOtherProcess({ lawOf, options, seeds }: CodecSuite): void {
  const noModule = "the `module` option isn't set to a module that exports `makeCodec`";
  const law = lawOf("noState", options.module === undefined ? noModule : undefined);
  law("messages can be decoded by another process", async (sender) => {
    // Reverse the messages so that the child sees any table reference before the message that
    // defines it.
    const sent = sendAll(sender, traffic(seeds.seed)).toReversed();
    const job: DecoderJob = {
      module: String(options.module),
      exportName: options.makeCodec.name,
      messages: sent.map(({ bytes }) => bytes),
    };
    // Import Node.js modules lazily so that the remaining tests can also run in a browser.
    const { startProgram } = await import("../child/start-program.ts");
    const decoder = startProgram("decoder", job);
    let decoded: unknown;
    decoder.process.on("message", (envelopes) => (decoded = envelopes));
    await decoder.ended;
    assertThat(
      decoded !== undefined,
      `a child process can decode the messages. Its output was:\n${decoder.output()}`,
    );
    const expected = sent.map(({ envelope }) => envelope);
    assertEqual(decoded, expected, "the messages decoded by the child process");
  });
}

/**
 * Returns each sample message twice, to tempt the codec into referring back to the first copy,
 * followed by some random messages.
 */
function traffic(seed: number): Envelope[] {
  const random = new SeededRandom(seed);
  const others = range(1, 50).map(() => randomEnvelope(random));
  return [...sampleEnvelopes().flatMap((envelope) => [envelope, envelope]), ...others];
}

function send(sender: Codec, envelope: Envelope): Sent {
  return { envelope, bytes: copyOf(sender.encode(envelope)) };
}

function sendAll(sender: Codec, envelopes: readonly Envelope[]): Sent[] {
  return envelopes.map((envelope) => send(sender, envelope));
}

function assertReceives(receiver: Codec, { envelope, bytes }: Sent, who: string): void {
  try {
    assertEqual(receiver.decode(copyOf(bytes)), envelope, "envelope");
  } catch (cause) {
    const message = `${who} couldn't decode the ${envelope.message.type} message: ${messageOf(cause)}`;
    throw new Error(message, { cause });
  }
}
