// Reports keys that require or exclude each other. These rules read the configuration as it was
// written, because a default must not count as a key that the operator has set.

import { isObject, type Unchecked, valueAt } from "./json.ts";
import type { Problems } from "./problems.ts";
import { transportEntries } from "./schema.ts";

export function checkCombinations(unchecked: Unchecked, problems: Problems): void {
  const need = (key: string, { type, hint }: { type: string; hint: string }): void => {
    if (unchecked[key] === undefined) {
      problems.add({ path: key, message: `is missing, must be ${type}`, hint });
    }
  };
  const reject = (keys: string[], { beside, hint }: { beside: string; hint: string }): void => {
    for (const key of keys.filter((each) => unchecked[each] !== undefined)) {
      problems.add({ path: key, message: `cannot be combined with ${beside}`, hint });
    }
  };

  // A node finds its cluster through `id` and `members`, through `peers`, or through a broker.
  if (!hasRandomId(unchecked)) {
    need("id", { type: "a string", hint: "Select one of the members with --id ID or QUORATE_ID." });
    need("members", {
      type: "an object",
      hint: 'List every node in "members", or set "peers" instead of "id" and "members".',
    });
    reject(["advertise"], {
      beside: "members",
      hint: "A node advertises its own entry in members.",
    });
  } else {
    reject(["id", "members"], {
      beside: "peers",
      hint: "With peers, each node has a random id. Remove id and members.",
    });
  }

  // A node keeps its data in a directory, or in memory.
  if (unchecked["ephemeral"] === true) {
    reject(["data", "storage", "bootstrapUntil"], {
      beside: "ephemeral",
      hint: "An ephemeral node has no files, and may always bootstrap a cluster. Remove the key.",
    });
  } else {
    need("data", { type: "a string", hint: "Set it to the directory for this node's files." });
  }

  if (valueAt(unchecked, ["transport", "type"]) === "nats") {
    reject(["secret", "secretFile"], {
      beside: 'the transport "nats"',
      hint: "The broker's accounts and TLS protect the traffic. Remove the secret.",
    });
  }
  rejectKeysOfOtherTransport(unchecked["transport"], problems);
  rejectReservedIds(unchecked["members"], problems);
}

/** True with `peers`, and with NATS unless the configuration names the members. */
export function hasRandomId(unchecked: Unchecked): boolean {
  const isNamed = unchecked["id"] !== undefined || unchecked["members"] !== undefined;
  const usesBroker = valueAt(unchecked, ["transport", "type"]) === "nats";
  return unchecked["peers"] !== undefined || (usesBroker && !isNamed);
}

function rejectKeysOfOtherTransport(transport: unknown, problems: Problems): void {
  if (!isObject(transport) || problems.has("transport.type")) return;
  const otherType = transport["type"] === "nats" ? "tcp" : "nats";
  for (const key of Object.keys(transportEntries[otherType])) {
    if (transport[key] === undefined) continue;
    problems.add({
      path: `transport.${key}`,
      message: `belongs to the transport "${otherType}"`,
      hint: "Remove it, or change the type.",
    });
  }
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
