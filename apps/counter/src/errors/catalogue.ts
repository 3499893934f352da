// The exit code of every error, with the titles and remedies of those that only this service has.

import { describeProblem } from "@quorate/server/http";

/** Exit codes of the command line. */
export const exitCodes = {
  ok: 0,
  failure: 1,
  usage: 2,
  noLeader: 3,
  outcomeUnknown: 4,
  preconditionFailed: 5,
  unreachable: 6,
} as const;

/** How an error is described to people, whatever caused it. */
type Description = { readonly title: string; readonly hint: string; readonly exitCode: number };

const { failure, usage, noLeader, outcomeUnknown, preconditionFailed, unreachable } = exitCodes;

/** An error of the service itself. */
function entry(exitCode: number, title: string, hint: string): Description {
  return { exitCode, title, hint };
}

/**
 * An error that the HTTP interface describes too. A hint here names the commands and settings of the service. Those without an entry
 * are failures.
 */
function known(exitCode: number, hint?: string): Partial<Description> {
  return { exitCode, ...(hint !== undefined && { hint }) };
}

const entries: Readonly<Record<string, Partial<Description>>> = {
  QUORATE_COUNTER_RANGE: entry(failure, "The counter would leave its range", "Counters stay within ±(2^53−1)."),
  QUORATE_CONFIG_INVALID: entry(usage, "The configuration is not valid", "Correct the configuration."),
  QUORATE_ADVERTISE_INVALID: entry(
    usage,
    "Other nodes cannot connect to an advertised address",
    "Advertise an address of this machine.",
  ),
  QUORATE_REBUILD_IMPOSSIBLE: entry(
    failure,
    "The other nodes cannot rebuild this node",
    "Start the other nodes: a majority with intact files is required.",
  ),

  QUORATE_PEER_UNKNOWN: known(failure, "Add it with quorate members add; if it was removed, stop it."),
  QUORATE_CLUSTER_EXISTS: known(
    failure,
    'If all initial members lost their disks, empty their data directories, add the remaining members to their configuration, and start them with "join": true or quorate start --join.',
  ),
  QUORATE_STORE_OUTDATED: known(failure, "Start the node with --rebuild: the others send it everything."),
  QUORATE_STATE_DIVERGED: known(failure, "Start the node with --rebuild: the others send it everything."),

  QUORATE_NOT_LEADER: known(noLeader),
  QUORATE_NO_LEADER: known(noLeader),
  QUORATE_PROPOSAL_TIMEOUT: known(outcomeUnknown),
  QUORATE_ABORTED: known(outcomeUnknown),
  QUORATE_KEY_EXPIRED: known(outcomeUnknown),
  QUORATE_LOCK_LOST: known(preconditionFailed),
  QUORATE_PRECONDITION: known(preconditionFailed),
  QUORATE_UNREACHABLE: known(unreachable),

  QUORATE_COMMAND_UNKNOWN: known(usage),
  QUORATE_QUERY_UNKNOWN: known(usage),
  QUORATE_INPUT_INVALID: known(usage),
  QUORATE_DATA_INVALID: known(usage),
  QUORATE_REQUEST_INVALID: known(usage),
  QUORATE_JSON_INVALID: known(usage),
  QUORATE_NAME_INVALID: known(usage),
  QUORATE_KEY_INVALID: known(usage),
  QUORATE_CONTENT_TYPE: known(usage),
  QUORATE_ROUTE_NOT_FOUND: known(usage),
  QUORATE_METHOD_NOT_ALLOWED: known(usage),
  QUORATE_HOST_REFUSED: known(usage),
  QUORATE_ORIGIN_REFUSED: known(usage),
  QUORATE_HEADERS_TOO_LARGE: known(usage),
  QUORATE_TLS_UNUSABLE: known(usage),
  QUORATE_UNAUTHENTICATED: known(
    failure,
    "Set QUORATE_TOKEN or --token-file to a token that the nodes list in access.",
  ),
  QUORATE_TLS_REQUIRED: known(usage, "Give every member an https:// address."),
  QUORATE_CERTIFICATE_MISMATCH: known(
    usage,
    "Use a separate certificate for each node; quorate tls show prints its name.",
  ),
  QUORATE_TIMEOUTS_UNSAFE: known(usage),
  QUORATE_OPTIONS_INVALID: known(usage),
  QUORATE_ARGUMENT_INVALID: known(usage),
};

/** The codes in the table. */
export const catalogueCodes: readonly string[] = Object.keys(entries);

/** Returns the description of a code, or a general one if no table has it. */
export function describeCode(code: string): Description {
  const { title, hint } = describeProblem(code);
  return { exitCode: failure, title, hint, ...(Object.hasOwn(entries, code) ? entries[code] : undefined) };
}
