// Large amounts of data are synced in portions, so that no sync stalls the log on the same disk.

import { expect, test } from "vitest";
import { RECORD_BYTES } from "../../src/pages/page-stream.ts";
import { JournalWriter } from "../../src/store/journal.ts";
import { MAX_UNSYNCED_BYTES, PageFiles } from "../../src/store/page-files.ts";
import { BATCH_RECORDS } from "../../src/store/records.ts";
import { TestDisk } from "./databases.ts";

const records = new Uint8Array(BATCH_RECORDS * RECORD_BYTES);
const batches = Math.ceil(MAX_UNSYNCED_BYTES / records.length) + 4;

/** Returns a directory that counts syncs, and forgets all data. */
function countingPlace() {
  const inner = new TestDisk().fileSystem;
  const syncs: string[] = [];
  const open: typeof inner.open = async (path, mode) => ({
    ...(await inner.open(path, mode)),
    write: async () => {},
    datasync: async () => void syncs.push(path),
  });
  return { syncs, place: { directory: "/", fileSystem: { ...inner, open } } };
}

test("the files of the pages are synced once for each portion", async () => {
  const { syncs, place } = countingPlace();
  const paths = { pages: "pages", checksums: "checksums" };
  const files = await PageFiles.open(place.fileSystem, paths, "create");
  const run = { firstPage: 1, pageCount: BATCH_RECORDS, records };
  for (let batch = 0; batch < batches; batch += 1) await files.write(run);
  expect(syncs).toEqual(["pages", "checksums"]);
});

test("the journal is synced once for each portion", async () => {
  const { syncs, place } = countingPlace();
  const journal = new JournalWriter(place, "journal");
  for (let batch = 0; batch < batches; batch += 1) await journal.append(records);
  expect(syncs).toEqual(["journal"]);
});
