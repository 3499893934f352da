// Turns an HTTP increment into a call, and its result into a response.
//
// A plain increment uses `counters.add`, which only returns the new value. It can't use
// `counters.increment` instead, because a retry must make the same call as its first attempt, which
// may have gone through the previous release or `@quorate/client`.

import type { Call } from "@quorate/server/http";
// oxlint-disable-next-line no-restricted-imports -- the TTL lookup mustn't count as the request's query
import { scopeOf } from "@quorate/server/http/internal";
import type { Context } from "hono";
import type { Ttls } from "../state/counters.ts";
import { type Increment, withTtl } from "../state/increments.ts";
import { inputOf } from "./input.ts";

/** How long a follower may take to apply a write that has already been committed. */
const APPLY_TIMEOUT_MS = 500;

export function incrementCall(body: object, ofRoute: object): Call {
  // Fill in the default here so that `{}` and `{"by": 1}` count as the same request when an
  // idempotency key is reused.
  const input = inputOf({ by: 1, ...body }, ofRoute);
  const isBounded = "min" in body || "max" in body || "clamp" in body;
  return { path: isBounded ? "counters.increment" : "counters.add", input };
}

/**
 * Returns a function that gives the details of a successful increment. Call this after the request's
 * write, with all of the increments that it contained.
 */
export async function describeIncrements(
  c: Context,
  calls: readonly Call[],
): Promise<(call: Call, returned: unknown) => Increment> {
  const names = calls.filter(isPlain).map((call) => inputIn(call).name);
  const ttls = new Map(names.length === 0 ? [] : await readTtls(c, names));
  return (call, returned) => {
    if (typeof returned !== "number") return returned as Increment; // from `counters.increment`
    const { name, by } = inputIn(call);
    return withTtl({ value: returned, added: by }, ttls.get(name));
  };
}

/** Reads the counters' TTLs on this node, as soon as it has the request's write. */
async function readTtls(c: Context, names: readonly string[]): Promise<Ttls> {
  const { service, details } = scopeOf(c);
  const minIndex = details?.position.index ?? 0;
  const options = { consistency: "stale", minIndex, timeoutMs: APPLY_TIMEOUT_MS } as const;
  try {
    const { result } = await service.node.runQuery(
      { path: "counters.ttls", input: names },
      options,
    );
    return result as Ttls; // what that query returns
  } catch {
    // The write has taken effect, so it mustn't be reported as a failure.
    return [];
  }
}

function isPlain({ path }: Call): boolean {
  return path === "counters.add";
}

function inputIn({ input }: Call): { readonly name: string; readonly by: number } {
  return input as ReturnType<typeof inputIn>; // validated by the command
}
