// Reads and writes `raft-log.file`, which holds the store's identity and its log ID. The file is
// written atomically, so a crash can't leave a partial identity.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { StoreIdentity } from "@quorate/contracts";
import { formatUnsupported, logCorrupt, markerFileName } from "@quorate/contracts/adapter-kit";
import { createFile, failedTo, type Place, readFile } from "../disk/file-system.ts";
import type { RecoveredLog } from "./recovery.ts";
import { segmentPath } from "./segment-files.ts";

export const storageKind = "file";
/** This file doubles as a marker that tells other storage adapters the directory is taken. */
const identityFileName = markerFileName(storageKind);
const IDENTITY_VERSION = 1;

/** The contents of the identity file. `logId` is hex-encoded. */
type StoredIdentity = { readonly identity: StoreIdentity; readonly logId: string };

export async function writeIdentity(
  { fileSystem, directory }: Place,
  stored: StoredIdentity,
): Promise<void> {
  const path = join(directory, identityFileName);
  const content = JSON.stringify(stored);
  const fields = { format: IDENTITY_VERSION, checksum: crc32(content), content };
  const text = `${JSON.stringify(fields, undefined, 2)}\n`;
  await createFile(fileSystem, path, [Buffer.from(text)]).catch(
    failedTo({ action: "write the identity file", path }),
  );
}

/** Returns the stored identity, or undefined if the store hasn't been initialized. */
export async function readIdentity(
  place: Place,
  names: readonly string[],
): Promise<StoredIdentity | undefined> {
  if (!names.includes(identityFileName)) return undefined;
  const path = join(place.directory, identityFileName);
  const bytes = await readFile(place.fileSystem, path);
  const { format: version, checksum, content } = parse(bytes);
  if (typeof version === "number" && version > IDENTITY_VERSION) {
    throw formatUnsupported({ file: path, version, supported: IDENTITY_VERSION });
  }
  if (typeof content !== "string" || crc32(content) !== checksum) {
    throw logCorrupt({
      file: path,
      offset: 0,
      expected: "an identity with a valid checksum",
      found: "invalid content",
    });
  }
  // The cast is safe because the checksum shows that `writeIdentity` wrote this content.
  return JSON.parse(content) as StoredIdentity;
}

/**
 * Throws `QUORATE_LOG_CORRUPT` if the log named in the identity file is missing or has been
 * replaced by another. Otherwise the node would rejoin the cluster under its old identity without
 * its entries.
 */
export function checkLogAgainstIdentity(
  place: Place,
  identity: StoredIdentity | undefined,
  log: RecoveredLog | undefined,
): void {
  const logId = log && log.logId.toHex();
  if (identity === undefined || logId === identity.logId) return;
  const expected = `log ${identity.logId}, as named in the identity file`;
  const found = logId === undefined ? "no segments" : `segments from log ${logId}`;
  throw logCorrupt({
    file: segmentPath(place, log?.firstSegmentId ?? 1),
    offset: 0,
    expected,
    found,
  });
}

/** Parses a JSON object, returning an empty object if the input isn't valid JSON. */
function parse(bytes: Uint8Array): Record<string, unknown> {
  try {
    return { ...JSON.parse(new TextDecoder().decode(bytes)) };
  } catch {
    return {};
  }
}
