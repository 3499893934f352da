// Formats virtual times for the page.

/** Formats a time, such as `3 100.5 ms`. */
export function milliseconds(ms: number): string {
  return `${ms.toLocaleString("en", { maximumFractionDigits: 1 }).replaceAll(",", "\u202f")} ms`;
}

/** Formats a time with three decimals, as the trace of a failed simulation does. */
export function exactMilliseconds(ms: number): string {
  return `${ms.toFixed(3)} ms`;
}
