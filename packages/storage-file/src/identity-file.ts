// The file with the identity of the store. It is written once: under a temporary name, synced, renamed, and the directory
// synced.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { StoreIdentity } from "@quorate/contracts";
import { formatUnsupported, logCorrupt, storageFailed } from "@quorate/contracts/adapter-kit";
import { createFile, type Place, readBytes } from "./file-system.ts";
import { segmentFileName } from "./segment-files.ts";

/** Other storage adapters recognise the directory by this name: see `logStorageFiles`. */
export const identityFileName = "identity.json";
const IDENTITY_VERSION = 1;

/** An identity and the id of its log. */
export type StoredIdentity = {
  readonly identity: StoreIdentity;
  /** The log's id in hexadecimal digits. */
  readonly logId: string;
};

/** Persists the identity. */
export async function writeIdentity({ fileSystem, directory }: Place, stored: StoredIdentity): Promise<void> {
  const path = join(directory, identityFileName);
  const content = JSON.stringify(stored);
  const text = `${JSON.stringify({ format: IDENTITY_VERSION, checksum: crc32(content), content }, undefined, 2)}\n`;
  try {
    await createFile(fileSystem, path, new TextEncoder().encode(text));
  } catch (cause) {
    throw storageFailed({ action: "write the identity", path, cause });
  }
}

/** Returns the stored identity, or undefined. */
export async function readIdentity(
  { fileSystem, directory }: Place,
  names: readonly string[],
): Promise<StoredIdentity | undefined> {
  if (!names.includes(identityFileName)) return undefined;
  const path = join(directory, identityFileName);
  const bytes = await readBytes(fileSystem, { path, position: 0 });
  const outer = parse(new TextDecoder().decode(bytes));
  const version: unknown = outer?.["format"];
  if (typeof version === "number" && version > IDENTITY_VERSION) {
    throw formatUnsupported({ file: path, version, supported: IDENTITY_VERSION });
  }
  const content: unknown = outer?.["content"];
  if (typeof content !== "string" || crc32(content) !== outer?.["checksum"]) {
    throw logCorrupt({ file: path, offset: 0, expected: "an identity with its checksum", found: "other content" });
  }
  // The checksum proves that `writeIdentity` wrote this content.
  return JSON.parse(content) as StoredIdentity;
}

/** Throws unless the log in the directory is the one that the identity names. */
export function refuseOtherLog(
  { directory }: Place,
  identity: StoredIdentity,
  found: { readonly logId: Uint8Array; readonly firstSegmentId: number } | undefined,
): void {
  const logId = found === undefined ? undefined : Buffer.from(found.logId).toString("hex");
  if (logId === identity.logId) return;
  throw logCorrupt({
    file: join(directory, segmentFileName(found?.firstSegmentId ?? 1)),
    offset: 0,
    expected: `the log ${identity.logId} that the identity names`,
    found: logId === undefined ? "no segment" : `segments of log ${logId}`,
  });
}

function parse(text: string): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? { ...value } : undefined;
  } catch {
    return undefined;
  }
}
