// Numbers, durations and lists in English.

export const numberOf = (value: number): string => Math.round(value).toLocaleString("en");

export const countOf = (value: number, one: string, many: string = `${one}s`): string =>
  `${numberOf(value)} ${value === 1 ? one : many}`;

export function durationOf(ms: number): string {
  if (ms < 2000) return `${Math.round(ms)} ms`;
  return ms < 120_000 ? `${(ms / 1000).toFixed(1)} s` : `${numberOf(ms / 60_000)} min`;
}

/** Returns "n1, n2 and n3". */
export const listOf = (names: readonly string[]): string =>
  new Intl.ListFormat("en-GB").format(names);
