// A bridge only says that it's confined to this host if both of its transports do.

import { expect, test } from "vitest";
import { bridgeTransports } from "../src/bridge/bridge-transports.ts";
import type { Transport } from "../src/index.ts";

type Reach = Pick<Transport, "isRemote" | "isInProcess">;

function transportWith(reach: Reach): Transport {
  const methods = { async start() {}, setPeers() {}, send() {}, async close() {} };
  return { maxMessageBytes: 65_536, ...methods, ...reach };
}

test.each<[Reach, Reach, Reach]>([
  [{ isRemote: false }, { isRemote: false }, { isRemote: false, isInProcess: false }],
  [{ isRemote: false }, { isRemote: true }, { isRemote: true, isInProcess: false }],
  [{ isRemote: false }, {}, { isRemote: undefined, isInProcess: false }],
  [{ isInProcess: true }, {}, { isRemote: undefined, isInProcess: false }],
  [{ isInProcess: true }, { isRemote: false }, { isRemote: false, isInProcess: false }],
  [{ isInProcess: true }, { isInProcess: true }, { isRemote: undefined, isInProcess: true }],
])("a bridge between %j and %j reports %j", (first, second, expected) => {
  for (const sendOn of ["old", "new"] as const) {
    const parts = { old: transportWith(first), new: transportWith(second), sendOn };
    const { isRemote, isInProcess } = bridgeTransports(parts);
    expect({ isRemote, isInProcess }).toEqual(expected);
  }
});
