// Stops a node from uploading if it doesn't have the key that the archive currently uses. Otherwise
// a node that was started without the key would upload the data in plain text, and one with the
// wrong key would upload objects that nobody could restore.
//
// Whenever the key changes, the leader first stores a *key marker*. Only the latest one counts, so
// a retired key can't be brought back by a node with an outdated configuration:
//
//   encryption/<sequence number>-<key id>

import type { Archive } from "@quorate/contracts";
import { putMarker } from "../format/object.ts";
import { NO_KEY } from "./key-list.ts";
import type { Keyring } from "./keyring.ts";
import { wrongKey } from "./wrong-key.ts";

export type KeyMarker = { readonly sequence: number; readonly keyId: string };

const FOLDER = "encryption/";
const MARKER = /^encryption\/(\d{8})-(\w+)$/;

/**
 * Returns the latest marker, or undefined if there isn't one. Rejects with
 * `QUORATE_ARCHIVE_FAILED/denied` if its key isn't in the keyring.
 */
export async function checkKeyMarker(
  archive: Archive,
  { ids }: Keyring,
): Promise<KeyMarker | undefined> {
  let latest: KeyMarker | undefined;
  for await (const { key } of archive.list(FOLDER)) {
    const [, sequence, keyId] = MARKER.exec(key) ?? [];
    if (keyId !== undefined) latest = { sequence: Number(sequence), keyId };
  }
  if (latest === undefined || ids.includes(latest.keyId)) return latest;
  throw wrongKey({ archive: archive.name, neededId: latest.keyId, ownIds: ids });
}

/** Stores a marker for the keyring's first key, unless `latest` already names it. */
export async function updateKeyMarker(
  archive: Archive,
  { writingId }: Keyring,
  latest: KeyMarker | undefined,
): Promise<void> {
  const { sequence = 0, keyId = NO_KEY } = latest ?? {};
  if (keyId === writingId) return;
  const name = `${String(sequence + 1).padStart(8, "0")}-${writingId}`;
  await putMarker(archive, FOLDER + name, {});
}
