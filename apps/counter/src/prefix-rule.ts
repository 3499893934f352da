// Defines what a token with `prefixes` is allowed to do. Anything that isn't listed here is
// refused, so adding a new route, command or query to the service can't accidentally expose another
// client's data.

import type { PrefixRule } from "@quorate/server";

type NamesOf = (input: unknown) => readonly unknown[];

const routes = [
  "GET /v1/counters",
  "DELETE /v1/counters",
  "GET /v1/counters/:name",
  "PUT /v1/counters/:name",
  "DELETE /v1/counters/:name",
  "POST /v1/counters/:name/increments",
  "GET /v1/registers",
  "DELETE /v1/registers",
  "GET /v1/registers/:key",
  "PUT /v1/registers/:key",
  "DELETE /v1/registers/:key",
  "POST /v1/registers/:key/compare-and-set",
  "GET /v1/locks",
  "GET /v1/jobs",
  "POST /v1/batch",
  "GET /v1/watch",
  "GET /v1/changes/counters",
  "GET /v1/changes/registers",
  "GET /v1/changes/:definition/:table",
  "POST /v1/call/:definition/:command",
  "GET /v1/read/:definition/:query",
  "POST /v1/read/:definition/:query",
  "GET /v1/watch/:definition/:query",
  "POST /v1/client",
];

const wholeInput: NamesOf = (input) => [input];
const page = field("prefix", ["after", "limit"]);
const increment = field("name", ["by", "ttlMs", "min", "max", "clamp"]);
const claim = ["id", "owner", "ttlMs"];
const run = [...claim, "dueAt", "noOverlap", "maxAttempts", "maxRuns", "minGapMs"];
const watchedClaim = field("key", ["token"]);

const actions = new Map<string, NamesOf>([
  ["call counters.add", increment],
  ["call counters.increment", increment],
  ["call counters.set", field("name", ["value", "ttlMs"])],
  ["call counters.delete", field("name", [])],
  ["call counters.deletePrefix", page],
  ["query counters.get", wholeInput],
  ["query counters.inspect", wholeInput],
  ["query counters.list", page],
  ["query counters.inspectPage", page],

  ["call registers.set", field("key", ["value", "ttlMs", "expected"])],
  ["call registers.compareAndSet", field("key", ["value", "ttlMs", "expected"])],
  ["call registers.check", field("key", ["value", "expected"])],
  ["call registers.delete", field("key", ["expected"])],
  ["call registers.deletePrefix", page],
  ["query registers.get", wholeInput],
  ["query registers.inspect", wholeInput],
  ["query registers.list", page],
  ["query registers.inspectPage", page],

  ["call locks.acquire", field("name", [...claim, "waits"])],
  ["call locks.renew", field("name", ["id", "token"])],
  ["call locks.release", field("name", ["id"])],
  ["call locks.check", field("name", ["token"])],
  ["call locks.startRun", field("name", [...run, "previousDueAt", "awaitsPrevious", "manualLock"])],
  ["call locks.retryRun", field("name", run)],
  ["call locks.finishRun", field("name", ["id", "hasFailed"])],
  ["query locks.hasClaim", (input) => watchedClaim(input).map(lockOfClaimKey)],
  ["query locks.get", wholeInput],
  ["query locks.job", wholeInput],
  ["query locks.list", page],
  ["query locks.listJobs", page],
]);

/** The `prefixRule` option for `serve`. You only need it if you serve `serviceState` yourself. */
export const prefixRule: PrefixRule = {
  routes,
  feeds: ["counters.counters", "registers.registers"],
  namesOf: ({ type, path, input }) => actions.get(`${type} ${path}`)?.(input) ?? [],
};

/**
 * Returns a function that reads the key from the input field given by `name`. If the input has any
 * other field that isn't listed in `others`, the key is undefined, which refuses the request. The
 * leader might be running a newer release, in which that extra field could give the client access
 * to a different key.
 */
function field(name: string, others: readonly string[]): NamesOf {
  return (input) => {
    // Rule out arrays first, because listing the keys of a large one would block the node.
    if (typeof input !== "object" || input === null) return [];
    if (Array.isArray(input) || input instanceof Uint8Array) return [];
    const given = Object.entries(input).filter(([, value]) => value !== undefined);
    if (given.some(([key]) => key !== name && !others.includes(key))) return [undefined];
    return [given.find(([key]) => key === name)?.[1]];
  };
}

/** Extracts the lock name from a claim's key, which has the form `"name":position`. */
function lockOfClaimKey(key: unknown): unknown {
  if (typeof key !== "string" || !key.startsWith('"')) return undefined;
  try {
    return JSON.parse(key.slice(0, key.lastIndexOf(":")));
  } catch {
    return undefined;
  }
}
