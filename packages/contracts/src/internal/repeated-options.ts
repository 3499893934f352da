// Refuses a repeated command-line option. Node's `parseArgs` would silently keep the last value.

import { invalidOption } from "../adapter-kit/invalid-option.ts";

type Token = { readonly kind: string; readonly name?: string; readonly value?: string | undefined };

/** Takes the `tokens` from `parseArgs`. Throws `QUORATE_OPTIONS_INVALID`. */
export function rejectRepeatedOptions(tokens: readonly Token[]): void {
  const withValues = tokens.filter(({ kind, value }) => kind === "option" && value !== undefined);
  const names = withValues.map(({ name }) => name);
  const repeated = names.find((name, at) => names.indexOf(name) < at);
  if (repeated === undefined) return;
  throw invalidOption(`\`--${repeated}\` can only be given once`, "Remove all but one of them.");
}
