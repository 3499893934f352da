// A snapshot store that is one file: a checksum, a line of JSON, and the content. It holds whole
// snapshots in memory.
//
// This file only reads and writes the disk. `createSnapshotStore` orders the calls, validates them
// and creates the errors.

import { statSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { dirname } from "node:path";
import {
  type ChecksummedSnapshot,
  QuorateError,
  type SnapshotReader,
  type SnapshotStore,
} from "@quorate/contracts";
import {
  createSnapshotStore,
  type SnapshotDraft,
  StoreFiles,
  whenDescriptorIsFree,
} from "@quorate/contracts/adapter-kit";
import { checksumOf, readIfPresent, replaceFile } from "./disk.ts";
import { lockFile } from "./lock.ts";

type Snapshot = { readonly stored: ChecksummedSnapshot; readonly content: Uint8Array };

const CHECKSUM_BYTES = 8;

/** Keeps one node's latest snapshot in the file at `path`. */
export function journalSnapshotStore(path: string): SnapshotStore {
  return createSnapshotStore(path, async (closing) => {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    const lock = lockFile(`${path}.lock`);
    try {
      // A crash may have left an unfinished snapshot.
      await rm(`${path}.new`, { force: true });
      const found = await readSnapshot(path);
      const files = new StoreFiles(statSync);
      if (found !== undefined) files.add(path);
      return {
        found: found?.stored,
        begin: async () => draftOf(path, files, closing),
        async open() {
          const latest = await whenDescriptorIsFree(() => readSnapshot(path), closing);
          return latest && readerOf(latest);
        },
        findLostFile: () => files.findLost(),
        close: async () => lock.close(),
      };
    } catch (error) {
      lock.close();
      throw error;
    }
  });
}

function draftOf(path: string, files: StoreFiles, closing: AbortSignal): SnapshotDraft {
  const blocks: Uint8Array[] = [];
  return {
    append: async (block) => void blocks.push(block),
    async install(stored) {
      const body = Buffer.concat([Buffer.from(`${JSON.stringify(stored)}\n`), ...blocks]);
      const content = Buffer.concat([Buffer.from(checksumOf(body)), body]);
      files.forget(path);
      await whenDescriptorIsFree(() => replaceFile(path, content), closing);
      files.add(path);
    },
    discard: async () => void blocks.splice(0),
  };
}

/**
 * Returns a reader with its own copy of the content, so that it keeps working when a newer snapshot
 * replaces the file.
 */
function readerOf({ stored, content }: Snapshot): SnapshotReader {
  return {
    snapshot: stored,
    read: async (offsetBytes, lengthBytes) => content.slice(offsetBytes, offsetBytes + lengthBytes),
    close: async () => undefined,
  };
}

async function readSnapshot(path: string): Promise<Snapshot | undefined> {
  const file = await readIfPresent(path);
  if (file === undefined) return undefined;
  const body = file.subarray(CHECKSUM_BYTES);
  if (file.toString("latin1", 0, CHECKSUM_BYTES) !== checksumOf(body)) {
    const message = `The snapshot in ${path} does not match its checksum.`;
    throw new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message });
  }
  const lineEnd = body.indexOf("\n");
  const stored: ChecksummedSnapshot = JSON.parse(body.toString("utf8", 0, lineEnd));
  return { stored, content: new Uint8Array(body.subarray(lineEnd + 1)) };
}
