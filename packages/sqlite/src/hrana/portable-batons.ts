// Batons for streams whose only state is their settings. The settings are encoded in the baton
// itself, so nothing is stored on the server. The client can resume the stream on any node, after
// any delay and even after a restart.
//
// These batons don't have to be signed, because they don't grant any permissions and the client
// could reach the same state by running SQL.

import * as v from "valibot";
import type { SavedSettings } from "../sessions/settings.ts";

/** Distinguishes portable batons from other batons, which never start with this character. */
const PREFIX = ".";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const savedSettings = v.object({
  pragmas: v.record(v.string(), v.string()),
  lastInsertRowid: v.pipe(
    v.string(),
    v.regex(/^-?\d{1,19}$/),
    v.transform((digits) => BigInt.asIntN(64, BigInt(digits))),
  ),
  changes: count,
  totalChanges: v.nullable(count),
  knowsRowid: v.boolean(),
  knowsChanges: v.boolean(),
});

export function batonWith(settings: SavedSettings): string {
  const json = JSON.stringify({ ...settings, lastInsertRowid: String(settings.lastInsertRowid) });
  return PREFIX + Buffer.from(json).toString("base64url");
}

/**
 * Decodes the settings in a portable baton. Returns undefined if the baton is corrupted or isn't a
 * portable one.
 */
export function settingsIn(baton: string): SavedSettings | undefined {
  if (!baton.startsWith(PREFIX)) return undefined;
  const json = Buffer.from(baton.slice(PREFIX.length), "base64url").toString();
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), savedSettings), json);
  return parsed.success ? parsed.output : undefined;
}
