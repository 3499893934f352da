// A conformance test that fails leaves no store and no network open.

import { expect, test } from "vitest";
import {
  snapshotStoreConformance,
  logStorageConformance,
  transportConformance,
} from "../src/index.ts";
import { brokenLaws, collectLaws } from "./suite-runner.ts";

function fail(): Promise<never> {
  return Promise.reject(new Error("broken"));
}

test.for([logStorageConformance, snapshotStoreConformance])(
  "the suite %# closes every store, although all loads fail",
  async (suite) => {
    const open = new Set<object>();
    const newStore = (): never => {
      const store = { supports: {}, load: fail, close: async () => void open.delete(store) };
      open.add(store);
      return store as never; // no law gets beyond `load`
    };
    const setup = { name: "broken", supports: {}, newLocation: () => "", open: newStore };
    const laws = collectLaws((framework) =>
      suite(framework, {
        ...setup,
        readOnlyLocation: () => "",
        openOnSmallDisk: newStore,
      } as never),
    );
    expect(await brokenLaws(laws)).not.toEqual([]);
    expect(open.size).toBe(0);
  },
);

test("the network is closed even if its transports fail to close", async () => {
  let openNetworks = 0;
  const transport = { maxMessageBytes: 1, start: fail, close: fail, send() {}, setPeers() {} };
  const newNetwork = () => {
    openNetworks += 1;
    return { transport: () => transport, close: async () => void (openNetworks -= 1) };
  };
  const laws = collectLaws((framework) =>
    transportConformance(framework, { name: "broken", newNetwork }),
  );
  expect(await brokenLaws(laws)).not.toEqual([]);
  expect(openNetworks).toBe(0);
});
