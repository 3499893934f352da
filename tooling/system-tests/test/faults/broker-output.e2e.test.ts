// Without `onEvent`, a node prints a failure of its broker, and does not blame the other nodes.

import { msgpackCodec } from "@quorate/codec-msgpack";
import { memoryLogStorage } from "@quorate/memory";
import { RaftNode } from "@quorate/raft";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { locks, start } from "quorate";
import { describe, expect, onTestFinished, test, vi } from "vitest";

const patience = { timeout: 30_000 };
const stateMachine = {
  apply: () => [],
  query() {},
  snapshot: () => new Uint8Array(),
  async restore() {},
};

function optionsFor(servers: string) {
  const transport = nats({ servers, codec: msgpackCodec() });
  return { id: "a", members: { a: {}, b: {}, c: {} }, storage: memoryLogStorage(), transport };
}

function captureOutput(): () => string {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return () => warn.mock.calls.join("\n");
}

describe.each([
  ["RaftNode", (url: string) => RaftNode.start({ ...optionsFor(url), stateMachine })],
  ["start", (url: string) => start({ ...optionsFor(url), state: { locks: locks.state } })],
])("%s", { timeout: 60_000 }, (_name, startOn) => {
  test("names a closed port", async () => {
    const output = captureOutput();
    await using broker = await NatsServer.start();
    await broker.kill();
    const node = await startOn(broker.url);
    onTestFinished(() => node.close());
    await expect.poll(output, patience).toContain("bootstrap a cluster: it can't use the broker");
    expect(output()).toContain(`QUORATE_BROKER_FAILED/unavailable: can't reach ${broker.url}`);
    expect(output()).not.toContain("initial voters");
  });

  test("names a missing permission, a lost broker, and a login that has ended", async () => {
    const output = captureOutput();
    const user = '{ user: a, password: hunter2, permissions: { publish: "x" } }';
    await using broker = await NatsServer.start({ config: `authorization { users: [${user}] }` });
    const node = await startOn(`a:hunter2@127.0.0.1:${broker.port}`);
    onTestFinished(() => node.close());
    await expect.poll(output, patience).toMatch(/BROKER_FAILED\/rejected: .* user to publish/);
    await broker.configure("authorization { user: a, password: another }");
    await broker.restart();
    await expect.poll(output, patience).toMatch(/BROKER_FAILED\/rejected: .* rejected the login/);
    expect(output()).toContain("QUORATE_BROKER_FAILED/unavailable: disconnected from nats://");
    expect(output()).not.toContain("hunter2");
  });
});
