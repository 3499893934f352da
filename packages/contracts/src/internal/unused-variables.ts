// Refuses `QUORATE_*` environment variables that a program doesn't read. If we ignored one, a node
// could run alone, start with an empty data directory or make no backups.

import { invalidOption } from "../adapter-kit/invalid-option.ts";

/** The variables that the better-sqlite3 driver reads, in addition to those of `openDatabase`. */
export const driverVariables: readonly string[] = [
  "QUORATE_DATABASE",
  "QUORATE_OPTIONS_FILE",
  "QUORATE_STANDBY",
  "QUORATE_STANDBY_HANG_MS",
  "QUORATE_BEGIN_IMMEDIATE",
];

/** The variables that `openDatabase` reads, in addition to those of `start`. */
export const databaseVariables: readonly string[] = ["QUORATE_CONSISTENCY"];

/** These don't configure a node, and people set them in the same shell that they start one from. */
const CLIENT_VARIABLES = [
  "QUORATE_ENDPOINTS",
  "QUORATE_TOKEN",
  "QUORATE_TOKEN_FILE",
  "QUORATE_CA_FILE",
  "QUORATE_CERT_FILE",
  "QUORATE_KEY_FILE",
  "QUORATE_INSECURE",
  "QUORATE_LOCK_TOKEN",
];

/** Variables that other programs set, matched against `NAME=value`. */
const FOREIGN_VARIABLES = [
  // Kubernetes and Docker describe any service or linked container whose name starts with "quorate".
  /^\w+_SERVICE_(?:HOST|PORT(?:_\w+)?)=/,
  /^\w+_PORT(?:=(?:tcp|udp|sctp):\/\/|_\d+_(?:TCP|UDP|SCTP))/,
  /^\w+_(?:NAME=\/|ENV_)/,
  // Quorate's own tests pass these on to every process that they start.
  /^QUORATE_(?:TEST_|CHROMIUM|(?:SEED|DEPTH|BUILT|SUMMARY|STORIES|MUTANT|PREVIOUS_RELEASE)=)/,
];

/**
 * Throws `QUORATE_OPTIONS_INVALID` if a `QUORATE_*` variable has a value but isn't in `used`.
 * `alternative` tells the user where to find the right setting.
 */
export function rejectUnusedVariables(
  environment: Readonly<Record<string, string | undefined>>,
  { used, alternative }: { readonly used: readonly string[]; readonly alternative: string },
): void {
  const known = [...used, ...CLIENT_VARIABLES];
  const unused = Object.keys(environment).filter((name) => {
    const value = environment[name];
    if (!value || known.includes(name)) return false;
    const isOurs = /^QUORATE_/i.test(name) || known.some((each) => isNearMiss(name, each));
    return isOurs && !FOREIGN_VARIABLES.some((pattern) => pattern.test(`${name}=${value}`));
  });
  const [first] = unused;
  if (first === undefined) return;
  // If a line of an env file is missing its "=", the name may include a secret.
  const names = unused.map((name) => name.replace(/\W.*/s, "…"));
  const meant = likelyMeant(first.toUpperCase(), known);
  const move = meant === "QUORATE_DATA" ? ", after moving any data that the node already has" : "";
  const suggestion =
    meant === undefined
      ? ""
      : `if ${names[0]} is a mistake, rename it to ${meant}${move}. Otherwise, `;
  throw invalidOption(
    names.length === 1
      ? `the environment variable ${names[0]} is set, but this program doesn't use it`
      : `the environment variables ${names.join(", ")} are set, but this program doesn't use them`,
    `${suggestion}unset anything that isn't used, and give your own variables a different ` +
      `prefix. ${alternative}`,
  );
}

function likelyMeant(given: string, known: readonly string[]): string | undefined {
  const longestFirst = known.toSorted((a, b) => b.length - a.length);
  return (
    longestFirst.find((name) => isNearMiss(given, name)) ??
    longestFirst.find((name) => given.startsWith(`${name}_`)) ??
    longestFirst.findLast((name) => name.startsWith(`${given}_`))
  );
}

/** Allows for one missing, extra or wrong letter, or two swapped ones. */
function isNearMiss(given: string, name: string): boolean {
  const at = name.split("").findIndex((letter, index) => letter !== given[index]);
  if (at === -1) return given.length <= name.length + 1;
  const [rest, wanted] = [given.slice(at), name.slice(at)];
  const swapped = wanted.charAt(1) + wanted.charAt(0) + wanted.slice(2);
  const isMissing = rest === wanted.slice(1);
  const isExtra = rest.slice(1) === wanted;
  const isWrong = rest.slice(1) === wanted.slice(1);
  return isMissing || isExtra || isWrong || rest === swapped;
}
