// The form in which the pages list options, keys, flags, parameters and metrics.

export interface Term {
  readonly name: string;
  /** The anchor. Without it, no link can lead to the term. */
  readonly id?: string;
  readonly type?: readonly Part[] | string;
  /** Markdown. */
  readonly description?: string | undefined;
  /** Short statements in Markdown, such as the default. */
  readonly facts?: readonly string[];
  readonly children?: readonly Term[];
}

/** A piece of code. `link` is the path of the page that explains it, with its anchor. */
export interface Part {
  readonly text: string;
  readonly link?: string | undefined;
}

/** Returns the unit that the end of a name states, such as that of `timeoutMs`. */
export function unitOf(name: string): string | undefined {
  if (/(Ms|_ms)$/.test(name)) return "milliseconds";
  return name.endsWith("Bytes") ? "bytes" : undefined;
}

/** Returns the facts that have a value, each after its label. */
export function factsOf(values: Readonly<Record<string, string | undefined>>): string[] {
  return Object.entries(values).flatMap(([label, value]) => (value ? `${label}: ${value}` : []));
}

/** Returns Markdown for a list of names or values. */
export function codeList(values: readonly string[]): string {
  return values.map((value) => `\`${value}\``).join(", ");
}
