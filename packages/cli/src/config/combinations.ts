// Reports keys that require or exclude each other. `start` has the rules between its options. This
// file translates the sections of the file for them, and adds the rules of those sections.
//
// Some rules read the configuration as it was written, because a default must not count as a key
// that the operator has set.

import { formatHostPort } from "@quorate/contracts/adapter-kit";
import type { Placement } from "@quorate/raft/internal";
import { checkCombinations, startOptions } from "quorate/internal";
import type { Adapters } from "../adapters.ts";
import { isObject, type Unchecked, valueAt } from "./json.ts";
import { offeredRows } from "./library-options.ts";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import type { Config } from "./types.ts";

/** A configuration as it was written, and the parts of it that are parsed. */
type Parsed = {
  readonly unchecked: Unchecked;
  readonly settings: Settings;
  readonly members: Config["members"];
  readonly adapters: Adapters;
};

const OTHER_PROTECTIONS =
  "Named members may instead set transport.tls (quorate tls init makes certificates), " +
  "or transport.insecure if any device in that network may read and change your data.";

/** Applies the rules of `start`. Returns how the node finds the others, unless a rule is broken. */
export function checkOptionsOfStart(parsed: Parsed, problems: Problems): Placement | undefined {
  // The rules trust the values.
  if (Object.keys(offeredRows(startOptions)).some((name) => problems.has(name))) return undefined;
  // `checkOwnCombinations` has reported that. `start` would suggest to run alone.
  if (wouldRunAlone(parsed.unchecked, parsed.adapters)) return undefined;
  const options = optionsOfStart(parsed, problems);
  const furtherHints = {
    id: "Select one of the members with --id ID or QUORATE_ID.",
    members: "Without both, a service needs peers.",
    ...(!("secret" in options) && { secret: OTHER_PROTECTIONS }),
    ...(parsed.settings.secretFile !== undefined && { secret: "The key secretFile sets secret." }),
  };
  return problems.collect(() => checkCombinations(options), furtherHints);
}

/** Applies the rules that only the command line has. */
export function checkOwnCombinations(
  unchecked: Unchecked,
  adapters: Adapters,
  problems: Problems,
): void {
  // Unlike `start`, a service neither runs alone nor chooses a directory by default.
  if (wouldRunAlone(unchecked, adapters)) {
    const hint = 'List every node in "members" and set "id", or set "peers" instead.';
    problems.add({ path: "members", message: "is missing, must be an object", hint });
  }
  if (unchecked["data"] === undefined) {
    const hint = "Set it to the directory for this node's files.";
    problems.add({ path: "data", message: "is missing, must be a string", hint });
  }
  rejectReservedIds(unchecked["members"], problems);
}

/** True with `peers`, and with a broker unless the configuration names the members. */
export function hasRandomId(unchecked: Unchecked, adapters: Adapters): boolean {
  if (unchecked["peers"] !== undefined) return true;
  return usesBroker(unchecked, adapters) && !isNamed(unchecked);
}

function usesBroker(unchecked: Unchecked, { transports }: Adapters): boolean {
  const type = valueAt(unchecked, ["transport", "type"]);
  return typeof type === "string" && transports[type]?.usesBroker === true;
}

function wouldRunAlone(unchecked: Unchecked, adapters: Adapters): boolean {
  return !isNamed(unchecked) && !hasRandomId(unchecked, adapters);
}

function isNamed(unchecked: Unchecked): boolean {
  return unchecked["id"] !== undefined || unchecked["members"] !== undefined;
}

/** The rules only ask whether an adapter is set, so an empty object stands for it. */
function optionsOfStart(
  { unchecked, settings, members, adapters }: Parsed,
  problems: Problems,
): object {
  const { secret = settings.secretFile, transport, listen, advertise, ...others } = settings;
  const isPlainTcp = transport.type === "tcp" && !transport.tls && transport.insecure !== true;
  const addresses = Object.entries(members).map(([id, { peer }]) => [
    id,
    { peer: peer && formatHostPort(peer) },
  ]);
  return {
    ...others,
    ...(secret !== undefined && { secret }),
    members: settings.members && Object.fromEntries(addresses),
    listen: problems.has("listen.peer") ? undefined : listen.peer,
    address: advertise.peer,
    advertise: unchecked["advertise"],
    storage: unchecked["storage"],
    transport: isPlainTcp ? undefined : { usesBroker: usesBroker(unchecked, adapters) },
  };
}

/** Valibot drops these keys from a record. The member would be missing without any error. */
function rejectReservedIds(members: unknown, problems: Problems): void {
  for (const id of ["__proto__", "constructor", "prototype"]) {
    if (isObject(members) && Object.hasOwn(members, id)) {
      const message = `"${id}" is a reserved name`;
      problems.add({ path: `members.${id}`, message, hint: "Choose another id." });
    }
  }
}
