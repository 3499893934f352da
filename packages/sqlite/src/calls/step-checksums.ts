// Computes the checksums that `migrate` uses to notice that a step has been edited.
//
// A stored checksum covers any byte order mark that the step had when it ran. Editors add and
// remove these marks silently, so a step also matches if that's the only difference.

import { crc32 } from "node:zlib";
import { tokensOf } from "../sql/tokens.ts";

const MARK = "\uFEFF";

/**
 * Returns a cumulative checksum for each step, covering that step and all earlier ones. Steps that
 * match `stored` keep their stored checksum.
 */
export function checksumsOf(steps: readonly string[], stored: readonly number[] = []): number[] {
  let checksum = 0;
  return steps.map((sql, at) => {
    // Checksums are signed integers so that they fit in `PRAGMA application_id`.
    const extend = (text: string): number => crc32(`${text}\0`, checksum >>> 0) | 0;
    const asGiven = extend(normalize(sql, { keepsMarks: true }));
    const known = stored[at];
    const isRespelled =
      known !== undefined && known !== asGiven && spellingsOf(sql).map(extend).includes(known);
    checksum = isRespelled ? known : asGiven;
    return checksum;
  });
}

/**
 * Returns the checksums of the steps that an imported file has run, or none if its header doesn't
 * match. The header only has the last checksum, so we can't try each step's spellings separately.
 */
export function importedChecksums(
  steps: readonly string[],
  header: { readonly userVersion: number; readonly applicationId: number | undefined },
): readonly number[] {
  if (header.userVersion <= 0) return [];
  const asGiven = steps.slice(0, header.userVersion);
  const unmarked = asGiven.map((sql) => sql.replace(/^\uFEFF/, ""));
  const candidates = [asGiven, unmarked, unmarked.map((sql) => MARK + sql)];
  const checksums = candidates.map((each) => checksumsOf(each));
  return checksums.find((each) => each.at(-1) === header.applicationId) ?? [];
}

/** A mark is either part of the first word, or a token of its own if a comment or space follows. */
function spellingsOf(sql: string): readonly string[] {
  const text = normalize(sql, { keepsMarks: false });
  return [text, MARK + text, `${MARK} ${text}`];
}

/**
 * Drops comments and the whitespace between tokens, which a formatter might change. Whitespace
 * inside strings still counts.
 */
function normalize(sql: string, options: { readonly keepsMarks: boolean }): string {
  const tokens = Array.from(tokensOf(sql, options));
  return tokens.map(({ text, index }) => `${sql.slice(index, index + text.length)} `).join("");
}
