// Removes the user's values from Commander's error messages. A mistyped command line can put a
// secret anywhere, as in `--secrte=VALUE` or `--secret OLD NEW`.

import { hideSecrets } from "@quorate/contracts/internal";

/** A mistyped number, command or choice is worth showing, as long as it's short and plain. */
const AMOUNT = /^-?[\d.]{0,5}[a-z]{0,2}$/;
const WORD = /^[a-z]{1,12}$/;

/** Rewrites one of Commander's error messages so that it's safe to print. */
export function withoutValues(message: string): string {
  const plain = /^error: unknown command|Allowed choices are/.test(message) ? WORD : AMOUNT;
  const shown = (value: string) => (plain.test(value) ? value : "(hidden)");
  const rewritten = message
    .replace(/^(error: unknown option '(?:--[a-z][\w-]{0,39}(?=[=' ])|-.))[^]*'/, "$1'")
    .replace(/^(error: too many arguments.*? but got \d+): [^]*/, "$1.")
    .replace(/^(error: unknown command ')([^]*)'/, (_, start, name) => `${start}${shown(name)}'`)
    .replace(
      /^(error: (?:option '.*?' argument|command-argument value) ')([^]*)(' is invalid)/,
      (_, start, value, end) => start + shown(value) + end,
    );
  return hideSecrets(rewritten);
}
