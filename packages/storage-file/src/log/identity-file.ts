// The file with the identity of the store. It is written once: under a temporary name, synced, renamed, and the directory
// synced.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { StoreIdentity } from "@quorate/contracts";
import { formatUnsupported, logCorrupt, markerFileName } from "@quorate/contracts/adapter-kit";
import { createFile, failedTo, type Place, readFile } from "../disk/file-system.ts";
import { hexOf } from "./format.ts";
import type { RecoveredLog } from "./recovery.ts";
import { segmentPath } from "./segment-files.ts";

export const storageKind = "file";
/** The identity is also the marker by which other storages recognise the directory. */
const identityFileName = markerFileName(storageKind);
const IDENTITY_VERSION = 1;

/** An identity and the id of its log, in hexadecimal digits. */
type StoredIdentity = { readonly identity: StoreIdentity; readonly logId: string };

export async function writeIdentity(
  { fileSystem, directory }: Place,
  stored: StoredIdentity,
): Promise<void> {
  const path = join(directory, identityFileName);
  const content = JSON.stringify(stored);
  const text = `${JSON.stringify({ format: IDENTITY_VERSION, checksum: crc32(content), content }, undefined, 2)}\n`;
  await createFile(fileSystem, path, [Buffer.from(text)]).catch(
    failedTo({ action: "write the identity", path }),
  );
}

/** Returns the stored identity, or undefined. */
export async function readIdentity(
  place: Place,
  names: readonly string[],
): Promise<StoredIdentity | undefined> {
  if (!names.includes(identityFileName)) return undefined;
  const path = join(place.directory, identityFileName);
  const { format: version, checksum, content } = parse(await readFile(place.fileSystem, path));
  if (typeof version === "number" && version > IDENTITY_VERSION) {
    throw formatUnsupported({ file: path, version, supported: IDENTITY_VERSION });
  }
  if (typeof content !== "string" || crc32(content) !== checksum) {
    throw logCorrupt({
      file: path,
      offset: 0,
      expected: "an identity with its checksum",
      found: "other content",
    });
  }
  // The checksum proves that `writeIdentity` wrote this content.
  return JSON.parse(content) as StoredIdentity;
}

/** Throws unless the log in the directory is the one that the identity names. */
export function refuseOtherLog(
  place: Place,
  identity: StoredIdentity | undefined,
  log: RecoveredLog | undefined,
): void {
  const logId = log && hexOf(log.logId);
  if (identity === undefined || logId === identity.logId) return;
  const expected = `the log ${identity.logId} that the identity names`;
  const found = logId === undefined ? "no segment" : `segments of log ${logId}`;
  throw logCorrupt({
    file: segmentPath(place, log?.firstSegmentId ?? 1),
    offset: 0,
    expected,
    found,
  });
}

/** Returns the fields of a JSON object; none if the bytes are something else. */
function parse(bytes: Uint8Array): Record<string, unknown> {
  try {
    return { ...JSON.parse(new TextDecoder().decode(bytes)) };
  } catch {
    return {};
  }
}
