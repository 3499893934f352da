// The baton of a stream that has only settings. It contains them, so no node keeps that stream. It
// continues after any pause, after a restart, and at any node.
//
// It needs no signature. It grants no right, and its sender could reach the same state with SQL.

import * as v from "valibot";
import type { SavedSettings } from "../sessions/settings.ts";

/** No other baton begins with it. */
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

/** Returns undefined for any other baton, including a corrupted one. */
export function settingsIn(baton: string): SavedSettings | undefined {
  if (!baton.startsWith(PREFIX)) return undefined;
  const json = Buffer.from(baton.slice(PREFIX.length), "base64url").toString();
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), savedSettings), json);
  return parsed.success ? parsed.output : undefined;
}
