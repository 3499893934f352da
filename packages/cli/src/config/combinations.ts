// Reports config keys that depend on or conflict with each other. `start` already has rules for its
// own options, so this file maps the config sections onto those options and adds the CLI's own
// rules.
//
// Some rules look at the raw configuration, because a default value mustn't be mistaken for a key
// that the operator set.

import { formatHostPort } from "@quorate/contracts/adapter-kit";
import { type BridgedTransport, bridgeTransports } from "@quorate/raft/bridge";
import type { Placement } from "@quorate/raft/internal";
import { checkCombinations, startOptions } from "quorate/internal";
import type { Adapters } from "../adapters.ts";
import type { SelectedArchive } from "../archives.ts";
import { isObject, type Unchecked, valueAt } from "./json.ts";
import { offeredRows } from "./library-options.ts";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import { isPlainTcp } from "./transports.ts";
import type { Config } from "./types.ts";

/** The raw configuration, together with the parts that have been parsed so far. */
type Parsed = {
  readonly unchecked: Unchecked;
  readonly settings: Settings;
  readonly members: Config["members"];
  readonly adapters: Adapters;
  readonly customArchive: SelectedArchive | undefined;
};

const OTHER_PROTECTIONS =
  "With named members, you can instead set `transport.tls` (`quorate tls init` creates " +
  "certificates), or set `transport.insecure` if you trust every device on the network to read " +
  "and modify your data.";

/**
 * Applies the same option rules as `start`. Returns how the node discovers its peers, or undefined
 * if a rule is violated.
 */
export function checkOptionsOfStart(parsed: Parsed, problems: Problems): Placement | undefined {
  // The rules assume that each value is valid, so skip them if any has already been rejected.
  if (Object.keys(offeredRows(startOptions)).some((name) => problems.has(name))) return undefined;
  // `checkOwnCombinations` has already reported this case. The hint from `start` would suggest
  // running a single node, which a service doesn't do by default.
  if (wouldRunAlone(parsed.unchecked, parsed.adapters)) return undefined;
  const options = optionsOfStart(parsed, problems);
  const furtherHints = {
    id: "Choose which member to run with `--id ID` or QUORATE_ID.",
    members: "If you omit both, you must set `peers`.",
    ...(!("secret" in options) && { secret: OTHER_PROTECTIONS }),
    ...(parsed.settings.secretFile !== undefined && {
      secret: "Setting `secretFile` or QUORATE_SECRET_FILE also sets `secret`.",
    }),
  };
  return problems.collect(() => checkCombinations(options), furtherHints);
}

/** Applies the rules that are specific to the CLI. */
export function checkOwnCombinations(
  unchecked: Unchecked,
  adapters: Adapters,
  problems: Problems,
): void {
  // Unlike `start`, a service doesn't default to a single-node cluster or pick its own data
  // directory.
  if (wouldRunAlone(unchecked, adapters)) {
    const hint = "List every node in `members` and set `id`, or set `peers` instead.";
    problems.add({
      path: "members",
      message: "required key is missing (expected an object)",
      hint,
    });
  }
  if (unchecked["data"] === undefined) {
    const hint = "Set it to the directory where this node should store its data.";
    problems.add({ path: "data", message: "required key is missing (expected a string)", hint });
  }
  rejectReservedIds(unchecked["members"], problems);
}

/**
 * Returns true if the node gets a random ID, which happens with `peers`, or with a broker when the
 * members aren't named.
 */
export function hasRandomId(unchecked: Unchecked, adapters: Adapters): boolean {
  if (unchecked["peers"] !== undefined) return true;
  return usesBroker(unchecked, adapters) && !isNamed(unchecked);
}

/** Returns true if the transport that the node sends on, and so discovers with, uses a broker. */
function usesBroker(unchecked: Unchecked, { transports }: Adapters): boolean {
  const sendsOnNew = unchecked["sendOn"] === "new" && unchecked["newTransport"] !== undefined;
  const type = valueAt(unchecked, [sendsOnNew ? "newTransport" : "transport", "type"]);
  return typeof type === "string" && transports[type]?.usesBroker === true;
}

function wouldRunAlone(unchecked: Unchecked, adapters: Adapters): boolean {
  return !isNamed(unchecked) && !hasRandomId(unchecked, adapters);
}

function isNamed(unchecked: Unchecked): boolean {
  return unchecked["id"] !== undefined || unchecked["members"] !== undefined;
}

/**
 * Converts the configuration to `start` options. The rules only check whether an adapter is set, so
 * a placeholder object can stand in for the real one.
 */
function optionsOfStart(
  { unchecked, settings, members, adapters, customArchive }: Parsed,
  problems: Problems,
): object {
  const { secret = settings.secretFile, listen, advertise, ...others } = settings;
  const addresses = Object.entries(members).map(([id, { peer }]) => [
    id,
    { peer: peer && formatHostPort(peer) },
  ]);
  return {
    ...others,
    ...(secret !== undefined && { secret }),
    ...(customArchive !== undefined && { archive: { name: `${customArchive.scheme}://` } }),
    members: settings.members && Object.fromEntries(addresses),
    listen: problems.has("listen.peer") ? undefined : listen.peer,
    address: advertise.peer,
    advertise: unchecked["advertise"],
    storage: unchecked["storage"],
    transport: placeholderTransport(settings, adapters),
  };
}

function placeholderTransport(
  { transport, newTransport, sendOn }: Settings,
  { transports }: Adapters,
): BridgedTransport | undefined {
  const placeholderOf = (section: Settings["transport"]): BridgedTransport =>
    isPlainTcp(section)
      ? "tcp"
      : { module: "", export: "", usesBroker: transports[section.type]?.usesBroker === true };
  const old = placeholderOf(transport);
  if (newTransport === undefined) return old === "tcp" ? undefined : old;
  // An invalid `sendOn` has already been reported.
  const sender = sendOn === "new" ? "new" : "old";
  return bridgeTransports({ old, new: placeholderOf(newTransport), sendOn: sender });
}

/**
 * Rejects IDs that Valibot strips from records. Otherwise the member would silently disappear from
 * the configuration.
 */
function rejectReservedIds(members: unknown, problems: Problems): void {
  for (const id of ["__proto__", "constructor", "prototype"]) {
    if (isObject(members) && Object.hasOwn(members, id)) {
      const message = `"${id}" is a reserved name`;
      problems.add({ path: `members.${id}`, message, hint: "Choose a different ID." });
    }
  }
}
