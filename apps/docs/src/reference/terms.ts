// The common format that reference pages use to list options, config keys, flags, parameters and
// metrics.

export interface Term {
  readonly name: string;
  /** The term's anchor. Terms without one can't be linked to. */
  readonly id?: string;
  readonly type?: readonly Part[] | string;
  /** Formatted as Markdown. */
  readonly description?: string | undefined;
  /** Short Markdown notes, such as the default value. */
  readonly facts?: readonly string[];
  readonly children?: readonly Term[];
}

/** A fragment of code. `link` is the path and anchor of its documentation, if it has any. */
export interface Part {
  readonly text: string;
  readonly link?: string | undefined;
}

/** Infers a unit from a name's suffix, such as milliseconds for `timeoutMs`. */
export function unitOf(name: string): string | undefined {
  if (/(Ms|_ms)$/.test(name)) return "milliseconds";
  return name.endsWith("Bytes") ? "bytes" : undefined;
}

/** Formats each entry as "label: value", skipping entries that don't have a value. */
export function factsOf(values: Readonly<Record<string, string | undefined>>): string[] {
  return Object.entries(values).flatMap(([label, value]) => (value ? `${label}: ${value}` : []));
}

/** Formats values as a comma-separated list of Markdown code spans. */
export function codeList(values: readonly string[]): string {
  return values.map((value) => `\`${value}\``).join(", ");
}
