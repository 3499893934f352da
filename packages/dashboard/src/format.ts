// Formats numbers, durations and lists.

import { language } from "./language.ts";

/** Rounds a number and adds thousands separators, as in "12,345". */
export function formatNumber(value: number): string {
  return Math.round(value).toLocaleString("en");
}

/** Formats a count followed by a singular or plural English noun, such as "1 node" or "3 nodes". */
export function formatCount(
  value: number,
  singular: string,
  plural: string = `${singular}s`,
): string {
  return `${formatNumber(value)} ${value === 1 ? singular : plural}`;
}

export function formatDuration(ms: number): string {
  if (ms < 2000) return `${Math.round(ms)} ms`;
  return ms < 120_000 ? `${(ms / 1000).toFixed(1)} s` : `${formatNumber(ms / 60_000)} min`;
}

/** Joins names as in "n1, n2 and n3". */
export function formatList(names: readonly string[]): string {
  return language.get() === "en" ? new Intl.ListFormat("en-GB").format(names) : names.join("、");
}

/** Joins sentences with spaces, except in Chinese, which doesn't put a space after a full stop. */
export function formatSentences(sentences: readonly string[]): string {
  return sentences.join(language.get() === "en" ? " " : "");
}

/**
 * Shortens a long node name. Keeps the end of the first DNS label and the port, since that's where
 * hostnames tend to differ.
 */
export function formatId(id: string): string {
  if (id.length <= 12) return id;
  const withoutDomain = id.replace(/\.[a-z][^:]*/i, "");
  return withoutDomain.length > 12 ? `…${withoutDomain.slice(-8)}` : withoutDomain;
}
