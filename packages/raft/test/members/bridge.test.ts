// A bridge only says that it's confined to this host if both of its transports are.

import type { Transport } from "@quorate/contracts";
import { expect, test } from "vitest";
import { bridgeTransports } from "../../src/index.ts";

const methods = {
  maxMessageBytes: 65_536,
  async start() {},
  setPeers() {},
  send() {},
  async close() {},
};
const discovery = { usesBroker: true, resolve: async () => [], identify: () => Promise.reject() };
const reaches = {
  local: { isRemote: false },
  remote: { isRemote: true },
  "in memory": {},
  "waiting for its broker": { discovery },
} satisfies Record<string, Partial<Transport>>;

test.each([
  ["local", "local", false],
  ["local", "remote", true],
  ["local", "in memory", false],
  ["local", "waiting for its broker", true],
  ["in memory", "in memory", undefined],
] as const)("if one transport is %s and the other %s, `isRemote` is %s", (one, other, expected) => {
  for (const sendOn of ["old", "new"] as const) {
    const old = { ...methods, ...reaches[one] };
    const bridge = bridgeTransports({ old, new: { ...methods, ...reaches[other] }, sendOn });
    expect(bridge.isRemote).toBe(expected);
  }
});
