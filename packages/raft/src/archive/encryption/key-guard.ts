// Stops a node from uploading if it doesn't have the key that the archive currently uses. Without
// this check, a node whose key was set to `none` by mistake would upload the data in plain text,
// and a node with the wrong key would upload objects that nobody could restore.
//
// Before a leader starts using a different key, it records the change by storing a *key marker* in
// the archive. The marker with the highest sequence number identifies the current key, so a node
// with an outdated configuration can't bring back a retired one. Markers are named as follows:
//
//   encryption/<sequence number>-<key id>

import type { Archive } from "@quorate/contracts";
import { putMarker } from "../format/object.ts";
import { NO_KEY } from "../../start/archive-key-option.ts";
import type { Keyring } from "./keyring.ts";
import { wrongKey } from "./wrong-key.ts";

export type KeyMarker = { readonly sequence: number; readonly keyId: string };

const FOLDER = "encryption/";
const MARKER = /^encryption\/(\d{8})-([\da-f]+)$/;

export class KeyGuard {
  readonly keyring: Keyring;

  constructor(keyring: Keyring) {
    this.keyring = keyring;
  }

  /**
   * Returns the latest marker, or undefined if there isn't one. Rejects with
   * `QUORATE_ARCHIVE_FAILED/denied` if this node mustn't upload.
   */
  async check(archive: Archive): Promise<KeyMarker | undefined> {
    const { ids } = this.keyring;
    const latest = (await markersIn(archive)).at(-1);
    if (latest !== undefined && !ids.includes(latest.keyId)) {
      throw wrongKey({ archive: archive.name, neededId: latest.keyId, ownIds: ids });
    }
    return latest;
  }

  /** Returns true if the key that this node encrypts with has ever been the archive's key. */
  async wasMarked(archive: Archive): Promise<boolean> {
    const markers = await markersIn(archive);
    return markers.some(({ keyId }) => keyId === this.keyring.writingId);
  }

  /** Returns true if this node encrypts with a different key from the one in `latest`. */
  needsMarker(latest: KeyMarker | undefined): boolean {
    const { writingId } = this.keyring;
    return writingId !== NO_KEY && writingId !== latest?.keyId;
  }

  /** Stores a marker for this node's key, if it needs one. */
  async mark(archive: Archive, latest: KeyMarker | undefined): Promise<void> {
    if (!this.needsMarker(latest)) return;
    const sequence = String((latest?.sequence ?? 0) + 1).padStart(8, "0");
    await putMarker(archive, `${FOLDER}${sequence}-${this.keyring.writingId}`, {});
  }
}

async function markersIn(archive: Archive): Promise<readonly KeyMarker[]> {
  const markers: KeyMarker[] = [];
  for await (const { key } of archive.list(FOLDER)) {
    const [, sequence, keyId] = MARKER.exec(key) ?? [];
    if (keyId !== undefined) markers.push({ sequence: Number(sequence), keyId });
  }
  return markers;
}
