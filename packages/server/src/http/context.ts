// The values that the service keeps in Hono's context during a request.

import type { HttpBindings } from "@hono/node-server";
import { type EntryId, QuorateError } from "@quorate/contracts";
import { aborted } from "@quorate/contracts/internal";
import type { Consistency } from "@quorate/raft";
import type { CallStart } from "@quorate/state/internal";
import type { Context } from "hono";
import type { Caller, Remote } from "../access/access-control.ts";
import type { Action } from "../access/authorization.ts";
import { RequestWrites, writesOf } from "./request-writes.ts";
import type { Service } from "./service.ts";

/** The type argument of a Hono app whose handlers read `c.env` or `c.var.caller`. */
export type ServiceEnv = {
  /** The fields are absent if the request came through `handle`. */
  Bindings: Partial<HttpBindings> & {
    /** @internal */
    readonly remote?: Remote;
    /**
     * The request as it arrived. A middleware may have replaced `c.req.raw`.
     *
     * @internal
     */
    readonly request?: Request;
    /**
     * The latest response that was made from a string, which the listener can write faster.
     *
     * @internal
     */
    latestText?: { readonly response: Response; readonly text: string };
  };
  Variables: {
    /** The authenticated client. `name` is that of its token or certificate, or `anonymous`. */
    caller: { readonly name: string };
  };
};

/** The details in the headers of a successful response. */
export type ResponseDetails = {
  /** The cluster whose log has this position. Undefined while the node belongs to no cluster. */
  readonly clusterId: string | undefined;
  readonly position: EntryId;
  readonly consistency: Consistency;
  /** Only for stale reads: the time since the node last had contact with a leader. */
  readonly ageMs?: number | undefined;
};

/** The state of one authenticated request. */
export type RequestScope = {
  readonly service: Service;
  readonly caller: Caller;
  /** The watches and feeds of the response. They are authorized again while it is open. */
  readonly streamedActions: Action[];
  /** The details of the latest call or query. */
  details: ResponseDetails | undefined;
  /** True once the route has required the role `admin`, and so writes its own audit record. */
  isAdminRoute: boolean;
  /** When the request arrived, if it has an idempotency key. Its body or handler may be slow. */
  readonly start: CallStart | undefined;
  /** Set by a strict route. Throws if the parsed body has a field that belongs elsewhere. */
  checkBody: ((body: unknown) => void) | undefined;
  readonly writes: RequestWrites;
  /** True once the handler and all middleware have returned the response. */
  hasResponded: boolean;
  /** The latest error, if its response reports that the request has had no effect. */
  errorWithoutEffect: QuorateError | undefined;
};

const SCOPE_KEY = "quorate";

export function openScope(c: Context, service: Service, caller: Caller): void {
  const { outgoing }: ServiceEnv["Bindings"] = c.env;
  const hasKey = c.req.header("idempotency-key") !== undefined;
  const scope: RequestScope = {
    service,
    caller,
    streamedActions: [],
    details: undefined,
    isAdminRoute: false,
    start: hasKey ? service.node.machine.layer.noteStart() : undefined,
    checkBody: undefined,
    writes: outgoing === undefined ? new RequestWrites() : writesOf(outgoing),
    hasResponded: false,
    errorWithoutEffect: undefined,
  };
  c.set(SCOPE_KEY, scope);
  c.set("caller", caller);
}

/** Returns undefined until the request is authenticated. */
export function findScope(c: Context | undefined): RequestScope | undefined {
  return typeof c?.get === "function" ? c.get(SCOPE_KEY) : undefined;
}

/** Throws `QUORATE_ARGUMENT_INVALID` unless `c` is the context of an authenticated request. */
export function scopeOf(c: Context | undefined): RequestScope {
  const scope = findScope(c);
  if (scope !== undefined) return scope;
  throw new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message: "the argument c is not the Hono context of an authenticated request",
    hint:
      "pass the context of the handler (a call or query takes it as its last argument), " +
      "and give its app to serve as the option routes",
  });
}

/** Returns true if the client has left before the response. */
export function hasClientLeft(c: Context): boolean {
  // A complete response looks like a lost client. But that client may have been promised the work.
  if (findScope(c)?.hasResponded === true) return false;
  const { outgoing }: ServiceEnv["Bindings"] = c.env ?? {};
  // The listener creates the signal of a request on demand, which is slow.
  return outgoing?.destroyed ?? c.req.raw.signal.aborted;
}

/**
 * Throws `QUORATE_ABORTED` if the client has left. Call it after a wait that precedes the handler.
 * A handler that begins without its client would queue a command that no caller awaits.
 *
 * A request that has already written continues. Otherwise a client could cut a series in half.
 */
export function rejectIfClientLeft(c: Context): void {
  const hasWritten = findScope(c)?.writes.mayHaveEffect === true;
  if (!hasWritten && hasClientLeft(c)) throw aborted(undefined, "none");
}
