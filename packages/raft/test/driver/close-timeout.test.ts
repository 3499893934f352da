// Tests that `close()` gives up on a hung disk. The limit only applies with the system clock, so
// these tests have to use real timers, but they don't make any assertions about timing.
import { memoryLogStorage } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, test, vi } from "vitest";
import { RaftNode } from "../../src/index.ts";
import { WordList } from "../support/cluster.ts";

const raft = { heartbeatMs: 5, electionTimeoutMs: [15, 20], diskStallMs: 20 } as const;

test("close() gives up on a hung apply, but keeps the storage open until it ends", async () => {
  const [applying, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const log = memoryLogStorage();
  const close = vi.fn<() => Promise<void>>(() => log.close());
  const stateMachine = Object.assign(new WordList(), {
    async apply() {
      applying.resolve();
      await gate.promise;
      return [1];
    },
  });
  const node = await RaftNode.start({
    storage: { ...log, close },
    stateMachine,
    raft,
    onEvent() {},
  });
  await node.ready();
  const proposed = rejectionOf(node.propose(Uint8Array.of(1)));
  await applying.promise;

  expect(await rejectionOf(node.close({ timeoutMs: 0 }))).toMatchObject({
    code: "QUORATE_CLOSE_TIMEOUT",
    message: expect.stringContaining("waiting for its state machine"),
  });
  expect(await proposed).toMatchObject({ code: "QUORATE_CLOSED", outcome: "unknown" });
  expect(close).not.toHaveBeenCalled();
  gate.resolve();
  await node.close();
  expect(close).toHaveBeenCalledOnce();
});

test("close() gives up on storage that never closes", async () => {
  const storage = { ...memoryLogStorage(), close: () => new Promise<void>(() => {}) };
  const node = await RaftNode.start({ storage, stateMachine: new WordList(), raft, onEvent() {} });
  expect(await rejectionOf(node.close({ timeoutMs: 1 }))).toMatchObject({
    code: "QUORATE_CLOSE_TIMEOUT",
    message: expect.stringContaining("waiting for its storage"),
    hint: expect.stringContaining("SIGKILL"),
  });
});
