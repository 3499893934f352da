// The limit for calls follows from the transport and the codec together.

import { jsonCodec } from "@quorate/codec-json";
import { findFreePorts } from "@quorate/testkit/ports";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { tcp } from "@quorate/transport-tcp";
import { expect, onTestFinished, test } from "vitest";
import { defineState, start, type StartOptions, table } from "quorate";

const texts = defineState({
  tables: { texts: table<string>("texts") },
  commands: {
    set({ texts }, text: string) {
      texts.set("text", text);
    },
    /** Has a small input, and an effect batch that needs several entries. */
    repeat({ texts }, count: number) {
      texts.set("text", "x".repeat(count));
    },
  },
  queries: {},
});
const state = { texts };
const options = { timeoutMs: 60_000 };

/** Starts two voters, so that no write commits unless its messages arrive. */
async function startPair(adapters: () => Pick<StartOptions<typeof state>, "transport" | "worker">) {
  const [a, b] = await findFreePorts(2);
  const members = { a: `127.0.0.1:${a}`, b: `127.0.0.1:${b}` };
  const starting = Object.keys(members).map(async (id) => {
    const place = { id, members, data: temporaryDirectory(), closeTimeoutMs: 0 };
    const node = await start({ state, ...place, ...adapters(), onEvent: () => {} });
    onTestFinished(() => node.close());
    await node.ready();
    return node;
  });
  return Promise.all(starting);
}

test("900 KB over NATS with JSON are rejected, and the largest call commits", async (context) => {
  skipWithoutNatsServer(context);
  const broker = await NatsServer.start();
  onTestFinished(() => broker.close());
  const nodes = await startPair(() => ({
    transport: nats({ servers: broker.url, codec: jsonCodec() }),
  }));
  for (const { call, raft } of nodes) {
    await expect(call.texts.set("x".repeat(900_000), options)).rejects.toMatchObject({
      code: "QUORATE_TOO_LARGE",
      outcome: "none",
      message: expect.stringMatching(/messages to 1048576 bytes.*"json" codec/),
    });
    await call.texts.set("x".repeat(raft.limits.maxCommandBytes - 100), options);
  }
});

test("a worker reports the limit of TCP with JSON, and splits large effects", async () => {
  const nodes = await startPair(() => ({
    transport: tcp({ codec: jsonCodec(), limits: { maxMessageBytes: 65_536 } }),
    worker: true,
  }));
  for (const { call } of nodes) {
    await expect(call.texts.set("x".repeat(55_000), options)).rejects.toMatchObject({
      code: "QUORATE_TOO_LARGE",
      message: expect.stringMatching(/messages to 65536 bytes.*"json" codec/),
    });
    await call.texts.repeat(500_000, options);
  }
});
