// Parses the `archiveKey` option. Errors never quote the value, because even a mistyped key is
// close enough to the real one to give it away.

import { QuorateError } from "@quorate/contracts";

/**
 * One or more age identities (`AGE-SECRET-KEY-1…`), either in an array or in a string that
 * separates them with commas or line breaks. Lines that start with `#` are ignored, so you can pass
 * the contents of a file written by `age-keygen`.
 *
 * New objects are encrypted with the first key, and any of the keys can be used to read. The word
 * `none` can take the place of a key, and stands for unencrypted objects.
 */
export type ArchiveKey = string | readonly string[];

export const NO_KEY = "none";
const KEY_HINT: string =
  "use the line that starts with AGE-SECRET-KEY- in your key file, rather than the file's path. " +
  `If you don't want encryption, set the option to "${NO_KEY}"`;

const IDENTITY = /^AGE-SECRET-KEY-(PQ-)?1[A-Z\d]+$/;

/** An approximate JSON Schema for a string of keys, for editors that check config files. */
export const keysJsonSchema: object = { type: "string", pattern: "AGE-SECRET-KEY-|none" };

/** Returns the keys in order. Throws `QUORATE_OPTIONS_INVALID` unless there's at least one. */
export function parseKeys(value: unknown, option = "archiveKey"): readonly string[] {
  if (value === undefined) {
    const hint =
      `to encrypt the backups, generate a key with \`age-keygen\` and pass it as \`${option}\`. ` +
      `To store them unencrypted, pass \`${option}: "${NO_KEY}"\``;
    throw invalidKey(option, `this node has an archive, but \`${option}\` isn't set`, hint);
  }
  const texts: readonly unknown[] = [value].flat();
  if (!texts.every((text) => typeof text === "string")) {
    throw invalidKey(option, `\`${option}\` must be a string or an array of strings`);
  }
  const keys = texts.flatMap(splitKeys);
  if (keys.join() === "") throw invalidKey(option, `\`${option}\` doesn't contain a key`);
  const position = keys.findIndex((key) => key !== NO_KEY && !IDENTITY.test(key));
  if (position === -1) return keys;
  const problem = describeMistake(keys[position] ?? "");
  throw invalidKey(option, `key ${position + 1} in \`${option}\` ${problem}`);
}

/**
 * Rejects a key on a node that doesn't have an archive. The archive's setting is probably missing
 * or misspelled, and nobody would notice until they needed a backup. `none` is allowed.
 */
export function checkHasNoKey(
  value: unknown,
  { option, hint }: { readonly option: string; readonly hint: string },
): void {
  if (value === undefined || parseKeys(value, option).every((key) => key === NO_KEY)) return;
  const message = "this node has an archive key but no archive, so it wouldn't make any backups";
  throw invalidKey(option, message, hint);
}

/** Validates `archiveKey` as part of an options schema. */
export function checkKeys(value: unknown, path: string): undefined {
  parseKeys(value, path);
}

export function invalidKey(option: string, message: string, hint: string = KEY_HINT): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint, details: { option } });
}

/**
 * Keeps empty keys so that they're rejected. Otherwise `"$KEY,none"` would turn encryption off if
 * the variable wasn't set.
 */
function splitKeys(text: string): readonly string[] {
  const withoutComments = text.replaceAll(/^\s*#.*$/gm, "");
  return withoutComments.trim().split(/\s*[,\n]\s*/);
}

function describeMistake(key: string): string {
  if (key === "") return "is empty";
  if (key.startsWith("age1")) return "is a public key, but the secret key is required";
  return "isn't an age secret key";
}
