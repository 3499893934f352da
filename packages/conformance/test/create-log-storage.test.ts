// A log storage that `createLogStorage` builds passes the suite, combines waiting writes, and
// stores nothing after a failure.

import { describe, expect, test } from "vitest";
import { createLogStorage, type LogChange, type LogContent } from "@quorate/contracts/adapter-kit";
import { logStorageConformance } from "../src/index.ts";

type Place = { stored: LogContent | undefined };

logStorageConformance(
  { describe, test },
  {
    name: "createLogStorage",
    newLocation: (): Place => ({ stored: undefined }),
    open: (place) =>
      createLogStorage({
        load: async () => structuredClone(place.stored),
        store: async (_changes, content) => void (place.stored = structuredClone(content)),
      }),
    supports: { durable: true },
    cannotKill: "its disk is an object",
    cannotLock: "its disk is an object",
    runs: 5,
  },
);

const entry = (index: number) =>
  ({ index, term: 1, kind: "command", data: new Uint8Array(1) }) as const;

test("joins the writes that wait for the disk, and stores nothing after a failure", async () => {
  const batches: (readonly LogChange[])[] = [];
  const storage = createLogStorage({
    load: async () => undefined,
    async store(changes) {
      batches.push(changes);
      if (batches.length === 2) throw new Error("the disk is gone");
    },
  });
  await storage.load();
  const writes = [1, 2, 3].map((index) => storage.write({ entries: [entry(index)] }));
  await Promise.all(writes);
  expect(batches.map((changes) => changes.length)).toEqual([3]);

  const failing = storage.write({ entries: [entry(4)] });
  await expect(failing).rejects.toMatchObject({
    code: "QUORATE_STORAGE_FAILED",
    outcome: "unknown",
  });
  await expect(storage.write({ entries: [entry(5)] })).rejects.toMatchObject({
    code: "QUORATE_STORAGE_FAILED",
  });
  await expect(storage.read({ firstIndex: 1, lastIndex: 1, maxBytes: 1 })).rejects.toMatchObject({
    code: "QUORATE_STORAGE_FAILED",
  });
  expect(batches).toHaveLength(2);
  await storage.close();
});

test("rejects a write before load, which would replace the stored log with an empty one", async () => {
  const stored: LogContent[] = [];
  const storage = createLogStorage({
    load: async () => undefined,
    store: async (_changes, content) => void stored.push(content),
  });
  await expect(storage.write({ entries: [entry(1)] })).rejects.toMatchObject({
    code: "QUORATE_STORAGE_REJECTED",
    details: { reason: "notLoaded" },
  });
  expect(stored).toEqual([]);
});

test.each(["succeeds", "fails"])(
  "closes the disk only after a load that %s has ended",
  async (outcome) => {
    const steps: string[] = [];
    const storage = createLogStorage({
      async load() {
        await new Promise((resolve) => setImmediate(resolve));
        steps.push("load has ended");
        if (outcome === "fails") throw new Error("the disk is gone");
        return undefined;
      },
      store: async () => undefined,
      close: async () => void steps.push("closed"),
    });
    await Promise.allSettled([storage.load(), storage.close(), storage.close()]);
    expect(steps).toEqual(["load has ended", "closed"]);
  },
);

test("reports the message of a database's error beside its code", async () => {
  const error = Object.assign(new Error("the database is shutting down"), { code: "57P03" });
  const storage = createLogStorage({
    load: async () => undefined,
    store: () => Promise.reject(error),
  });
  await storage.load();
  await expect(storage.write({ entries: [entry(1)] })).rejects.toThrow(
    "57P03 (the database is shutting down)",
  );
});
