// Rejects paths that were written for a shell but reached us without one. Taken literally, such a
// path names a new directory, so the node would start an empty cluster outside its volume.

import { invalidOption } from "./invalid-option.ts";

type PathMistake = { readonly problem: string; readonly expected: string; readonly hint: string };

const MISTAKES = [
  {
    pattern: /[\r\n]/,
    problem: "contains a carriage return or line break",
    culprit: "a carriage return or line break",
    fix: "remove it, for example by saving the file that sets it with LF line endings",
  },
  {
    pattern: /^\s|\s$/,
    problem: "starts or ends with whitespace",
    culprit: "surrounding whitespace",
    fix: "remove the whitespace",
  },
  {
    pattern: /^["'`‘’“”]|["”]$/,
    problem: "starts or ends with a quote",
    culprit: "surrounding quotes",
    fix: "remove the quotes, which Docker's env files and cmd.exe keep as part of the value",
  },
  {
    pattern: /^~/,
    problem: 'starts with "~", which only a shell can expand',
    culprit: 'a leading "~"',
    fix: "write out the full path",
  },
  {
    pattern: /\$[({]/,
    problem: "contains a variable that wasn't expanded",
    culprit: "a variable",
    fix: "write out the full path, or in Kubernetes, define the variable earlier in the `env` list",
  },
  {
    pattern: /^(\$\w|%\w+%)/,
    problem: "starts with a variable, which only a shell can expand",
    culprit: "a variable at the start",
    fix: "write out the full path",
  },
];

/** Describes the first mistake in a path, or returns undefined if there isn't one. */
export function findPathMistake(path: string): PathMistake | undefined {
  if (path.includes("-----BEGIN")) {
    const hint = "save the PEM text in a file, and pass the file path instead";
    return { problem: "is PEM text rather than a file path", expected: "a file path", hint };
  }
  const mistake = MISTAKES.find(({ pattern }) => pattern.test(path));
  if (mistake === undefined) return undefined;
  const hint =
    `${mistake.fix}. If data has already been stored under the literal name, move it to the ` +
    "corrected path first";
  return { problem: mistake.problem, expected: `a path without ${mistake.culprit}`, hint };
}

/**
 * Throws `QUORATE_OPTIONS_INVALID` if there's a mistake in the setting called `name`. The error
 * omits the path, in case someone has put a secret there.
 */
export function checkPath(name: string, path: string): void {
  const mistake = findPathMistake(path);
  if (mistake === undefined) return;
  throw invalidOption(`the path in \`${name}\` ${mistake.problem}`, mistake.hint, name);
}
