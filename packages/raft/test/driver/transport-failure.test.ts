// Any transport can stop its node by reporting a `transportFailed` event.

import { QuorateError, type Transport, type TransportReceiver } from "@quorate/contracts";
import { memoryLogStorage } from "@quorate/memory";
import { expect, onTestFinished, test, vi } from "vitest";
import { type NodeEvent, RaftNode } from "../../src/index.ts";
import { WordList } from "../support/cluster.ts";

const fields = { message: "it's gone", hint: "recreate it" };
const error = new QuorateError({ ...fields, code: "QUORATE_BROKER_FAILED" });
const failed = { type: "transportFailed", error } as const;

function prepare(onStart: (receiver: TransportReceiver) => void = () => {}) {
  const events: NodeEvent[] = [];
  const started = Promise.withResolvers<TransportReceiver>();
  const transport = {
    maxMessageBytes: 1 << 20,
    async start(receiver) {
      started.resolve(receiver);
      onStart(receiver);
    },
    setPeers() {},
    send: vi.fn<Transport["send"]>(),
    close: vi.fn<Transport["close"]>(async () => {}),
  } satisfies Transport;
  const starting = RaftNode.start({
    id: "a",
    members: { a: {}, b: {}, c: {} },
    storage: memoryLogStorage(),
    stateMachine: new WordList(),
    transport,
    onEvent: (event) => events.push(event),
  });
  onTestFinished(async () => (await starting.catch(() => undefined))?.close());
  const failures = () => events.filter(({ type }) => /failed/i.test(type));
  return { starting, transport, receiving: started.promise, failures };
}

test("the node stops with the first error, and rejects pending and later calls", async () => {
  const { starting, transport, receiving, failures } = prepare();
  const [node, receiver] = await Promise.all([starting, receiving]);
  const pending = node.ready();
  receiver.onEvent(failed);
  receiver.onEvent({ type: "transportFailed", error: new Error("another") });
  const expected = { code: "QUORATE_BROKER_FAILED", hint: "recreate it" };
  await expect(pending).rejects.toMatchObject(expected);
  await expect(node.propose(Uint8Array.of(1))).rejects.toMatchObject(expected);
  expect(failures()).toMatchObject([{ type: "failed", ...expected }]);
  expect(transport.close).toHaveBeenCalled();
});

test.each([
  ["no code", new Error("it's gone"), /new transport/],
  ["a system code", Object.assign(new Error("it's gone"), { code: "EPIPE" }), /new transport/],
  ["the adapter's own code", new QuorateError({ ...fields, code: "QUEUE_GONE" }), /recreate it/],
])("an error with %s becomes QUORATE_TRANSPORT_FAILED", async (_name, cause, hint) => {
  const { starting, receiving } = prepare();
  const [node, receiver] = await Promise.all([starting, receiving]);
  receiver.onEvent({ type: "transportFailed", error: cause });
  await expect(node.ready()).rejects.toMatchObject({
    code: "QUORATE_TRANSPORT_FAILED",
    message: expect.stringContaining("it's gone"),
    hint: expect.stringMatching(hint),
  });
});

test("a failure during startup rejects start", async () => {
  const { starting } = prepare((receiver) => receiver.onEvent(failed));
  await expect(starting).rejects.toBe(error);
});

test("start rejects with the failure rather than its consequence", async () => {
  const { starting } = prepare((receiver) => {
    receiver.onEvent(failed);
    throw new Error("closed while starting");
  });
  await expect(starting).rejects.toBe(error);
});

test("a node whose transport refuses to start doesn't keep running", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { starting, transport } = prepare((receiver) => {
    receiver.onEvent({ type: "brokerUnreachable", broker: "x", code: "DENIED", detail: "denied" });
    throw error;
  });
  await expect(starting).rejects.toBe(error);
  vi.runOnlyPendingTimers();
  expect(transport.send).not.toHaveBeenCalled();
  expect(vi.getTimerCount()).toBe(0);
});

test("a failure after close has been called isn't reported", async () => {
  const { starting, receiving, failures } = prepare();
  const [node, receiver] = await Promise.all([starting, receiving]);
  const closing = node.close();
  receiver.onEvent(failed);
  await closing;
  expect(failures()).toEqual([]);
  expect(node.currentStatus().state).toBe("closed");
});
