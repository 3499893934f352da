// A query without input takes its options as the first argument: `total({ consistency: "stale" })`.
// A client has only the type of the state, so it recognises options by their names. `QueryCaller`
// in `caller-types.ts` ensures that a real input is not mistaken for options.

/** The options of reads and watches. */
export type QueryOptionName =
  | "consistency"
  | "forward"
  | "maxAgeMs"
  | "minIndex"
  | "onStatus"
  | "signal"
  | "timeoutMs";

const optionNames: ReadonlySet<string> = new Set<QueryOptionName>([
  "consistency",
  "forward",
  "maxAgeMs",
  "minIndex",
  "onStatus",
  "signal",
  "timeoutMs",
]);

/** Returns a function that also accepts options in the place of the input. */
export function withOptionalInput<Options, Result>(
  query: (input: unknown, options: Options | undefined) => Result,
): (input?: unknown, options?: Options) => Result {
  return (input, options) => {
    if (options !== undefined || !isOptions(input)) return query(input, options);
    // A caller without types may have meant the object as input, so its plain data is passed as
    // input too. A query without input ignores that.
    const { onStatus: _onStatus, signal: _signal, ...data } = input;
    return query(data, input as Options); // `query` checks the values
  };
}

function isOptions(value: unknown): value is Partial<Record<QueryOptionName, unknown>> {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return false;
  const names = Object.keys(value);
  return names.length > 0 && names.every((name) => optionNames.has(name));
}
