// Stores a snapshot in a single file that contains a checksum, a line of JSON metadata and the
// snapshot data. For simplicity, it holds entire snapshots in memory.
//
// This file only has to handle disk I/O. `createSnapshotStore` serializes and validates calls, and
// takes care of error reporting.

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

/** Returns a snapshot store that keeps a node's latest snapshot in the file at `path`. */
export function journalSnapshotStore(path: string): SnapshotStore {
  return createSnapshotStore(path, async (closing) => {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    const lock = lockFile(`${path}.lock`);
    try {
      // Clean up any partial snapshot left behind by a crash.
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
 * Returns a reader that has its own copy of the data, so it keeps working even if a newer snapshot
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
    const message = `Checksum mismatch in snapshot file "${path}".`;
    throw new QuorateError({ code: "QUORATE_SNAPSHOT_CORRUPT", message });
  }
  const lineEnd = body.indexOf("\n");
  const stored: ChecksummedSnapshot = JSON.parse(body.toString("utf8", 0, lineEnd));
  return { stored, content: new Uint8Array(body.subarray(lineEnd + 1)) };
}
