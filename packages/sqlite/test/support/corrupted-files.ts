// Corrupts the database in the directory of a stopped node.

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { fileSnapshotStore } from "@quorate/storage-file";
import { PAGE_BYTES } from "../../src/pages/page.ts";
import { encodeRecord } from "../../src/pages/page-stream.ts";
import { decodeManifest, encodeManifest, MANIFEST_BYTES } from "../../src/store/manifest.ts";

/** Returns the intact page. */
export function corruptSecondPage(data: string): Uint8Array {
  const path = join(data, "sqlite", "database-0.sqlite");
  const bytes = readFileSync(path);
  const page = Buffer.from(bytes.subarray(PAGE_BYTES, 2 * PAGE_BYTES));
  writeFileSync(path, bytes.fill(7, PAGE_BYTES, 2 * PAGE_BYTES));
  return page;
}

/** Leaves the files as a crash during a checkpoint does: page 2 is torn, and in the journal. */
export async function tearCheckpoint(data: string): Promise<void> {
  const checksum = readFileSync(join(data, "sqlite", "database-0.checksums")).readUInt32LE(4);
  const record = encodeRecord({ pageNumber: 2, checksum, page: corruptSecondPage(data) });
  const store = fileSnapshotStore({ directory: data });
  const latest = await store.load();
  const content = await (await store.openLatest())?.read(0, 2 ** 20);
  await store.close();
  const manifest = content && decodeManifest(content);
  if (!latest || !content || !manifest) throw new Error("the node has no checkpoint");
  rmSync(join(data, `snapshot-${String(latest.index).padStart(16, "0")}.bin`));
  const rewritten = fileSnapshotStore({ directory: data });
  await rewritten.load();
  const writer = await rewritten.create(latest);
  const journal = { recordCount: 1, checksum: crc32(record) };
  await writer.write(encodeManifest({ ...manifest, journal }));
  await writer.write(content.subarray(MANIFEST_BYTES));
  await writer.commit();
  await rewritten.close();
  writeFileSync(join(data, "sqlite", `journal-${latest.index}`), record);
}
