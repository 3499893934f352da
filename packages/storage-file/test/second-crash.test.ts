// Term, vote and notes have two copies, so that a crash tears at most one. That must also hold if a process ends before it
// has synced one copy, and the power fails while the next process writes the other.

import type { LogStorage } from "@quorate/contracts";
import { expect, test } from "vitest";
import { mulberry } from "./histories.ts";
import { codeOfRejection, findOn, storageOn } from "./logs.ts";
import { TestDisk } from "./test-disk.ts";

type Write = (storage: LogStorage, version: number) => Promise<void>;

const writeVote: Write = (storage, term) => storage.write({ hardState: { term, votedFor: "n1" }, entries: [] });
const writeNotes: Write = (storage, version) => storage.writeNotes(String(version).repeat(2000));

test.each([
  { file: "hard-state.bin", write: writeVote, syncsBeforeCrash: [Infinity, 0, 0] },
  { file: "notes.bin", write: writeNotes, syncsBeforeCrash: [Infinity, 1, 0] },
])("two crashes in a row leave a sound copy in $file", async ({ file, write, syncsBeforeCrash }) => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const disk = new TestDisk(mulberry(seed));
    for (const [life, syncs] of syncsBeforeCrash.entries()) {
      const storage = storageOn(disk);
      await storage.load();
      crashAtSync(disk, file, syncs);
      await codeOfRejection(write(storage, life + 1));
      await storage.close();
      disk.onOperation = () => {};
      disk.restart({ losesPower: life === 2 });
    }
    expect(await codeOfRejection(findOn(disk)), `seed ${seed}`).toBeUndefined();
  }
});

/** Lets this many syncs of the file succeed, and crashes before the next. */
function crashAtSync(disk: TestDisk, file: string, syncs: number): void {
  let seen = 0;
  disk.onOperation = (operation, name) => {
    if (operation !== "sync" || name !== file || seen++ < syncs) return;
    disk.crashAfter(0);
    throw new Error("the process has ended");
  };
}
