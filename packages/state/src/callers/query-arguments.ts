// A query that doesn't have an input takes its options as the first argument. For example, you can
// write `total({ consistency: "stale" })`. Clients only know the state's type, so at run time they
// have to recognize options by their property names. `QueryCaller` in `caller-types.ts` makes sure
// that a real input is never mistaken for options.

/** The names of the options that reads and watches accept. */
export type QueryOptionName =
  "consistency" | "forward" | "maxAgeMs" | "minIndex" | "onStatus" | "signal" | "timeoutMs";

const optionNames: ReadonlySet<string> = new Set<QueryOptionName>([
  "consistency",
  "forward",
  "maxAgeMs",
  "minIndex",
  "onStatus",
  "signal",
  "timeoutMs",
]);

/** Wraps a query so that options can be passed in place of the input. */
export function withOptionalInput<Options, Result>(
  query: (input: unknown, options: Options | undefined) => Result,
): (input?: unknown, options?: Options) => Result {
  return (input, options) => {
    if (options !== undefined || !isOptions(input)) return query(input, options);
    // An untyped caller may have meant this object as the input, so pass its plain data along as
    // the input too. A query that doesn't take an input will simply ignore it.
    const { onStatus: _onStatus, signal: _signal, ...data } = input;
    return query(data, input as Options); // `query` validates the values
  };
}

function isOptions(value: unknown): value is Partial<Record<QueryOptionName, unknown>> {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return false;
  const names = Object.keys(value);
  return names.length > 0 && names.every((name) => optionNames.has(name));
}
