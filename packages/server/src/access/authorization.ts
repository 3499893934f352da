// Lets the application decide about each call and query, by its user and its input.

import { hash } from "node:crypto";
import { type Clock, QuorateError } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import { inEmptyContext } from "@quorate/contracts/internal";
import type { Call } from "@quorate/state";
import { tableRevealedBy } from "@quorate/state/internal";
import { emptyQuery } from "@quorate/state/protocol";
import { countInput } from "../node/waiting-inputs.ts";
import type { Role } from "./rules.ts";

/** The information that a node has about the sender of a request. */
export type CallerDetails = {
  /** The name of the sender's token or certificate in `access`, or `anonymous` with open access. */
  readonly name: string;
  /** The `token` of the client. With open access, the node has not checked it. */
  readonly token: string | undefined;
  /** The headers of an HTTP request, with its cookies. Empty at the client port. */
  readonly headers: Headers;
  /** The other end of the connection, which may be a proxy. */
  readonly address: string | undefined;
};

/** A user of the application. `id` must be the same at every node, and after a new login. */
export type User = { readonly id: string };

/** An action that a user requests. */
export type Action = {
  /**
   * `call`: a command, alone or in a batch. `query`: a read or a watch. `changes`: a change feed,
   * or the rows of a table on the cluster page. `admin`: another request that needs the role
   * `admin`, such as a backup.
   */
  readonly type: "call" | "query" | "changes" | "admin";
  /** The command, query or table, such as `shop.orders`. For `admin`, the method and the route. */
  readonly path: string;
  /** The input as the caller has sent it. The state has not checked it yet. */
  readonly input: unknown;
};

/**
 * Decides about requests that the role of their client permits. If a function throws or takes over
 * 5 s, the request fails with `QUORATE_INTERNAL/authorize`, and `onDefect` receives the cause.
 */
export type Authorization<U extends User = User> = {
  /**
   * Returns the user behind a request or a connection, or undefined for `QUORATE_UNAUTHENTICATED`.
   * Each user has its own idempotency keys. Default: `{ id: caller.name }`.
   */
  identify?(caller: CallerDetails): U | undefined | Promise<U | undefined>;
  /** Returns true to allow the action. Otherwise it fails with `QUORATE_FORBIDDEN`. */
  allow(action: Action & { readonly user: U; readonly role: Role }): boolean | Promise<boolean>;
};

export const authorizationSchema: schema.Schema = schema.exactObject<Authorization>({
  identify: schema.optional(schema.callback),
  allow: schema.callback,
});

type PermissionParts = {
  readonly authorization: Authorization;
  readonly clock: Clock;
  readonly onDefect: (error: unknown) => void;
  /** Returns the current details. The rules of access can change while a connection is open. */
  readonly caller: () => CallerDetails & { readonly role: Role };
};

/** How long a decision holds for a connection or a watch that stays open. */
const VALID_MS = 10_000;
const TIMEOUT_MS = 5000;

/** The decisions about one HTTP request or one connection to the client port. */
export class Permissions {
  readonly #parts: PermissionParts;
  #identified: { readonly user: Promise<User>; readonly atMs: number } | undefined;

  constructor(parts: PermissionParts) {
    this.#parts = parts;
  }

  /** Rejects with `QUORATE_UNAUTHENTICATED` or `QUORATE_INTERNAL/authorize`. */
  user(): Promise<User> {
    const nowMs = this.#parts.clock.now();
    if (this.#identified === undefined || nowMs - this.#identified.atMs >= VALID_MS) {
      this.#identified = { user: this.#identify(), atMs: nowMs };
    }
    return this.#identified.user;
  }

  /**
   * Resolves with the user if all actions are allowed. Rejects like `user`, with
   * `QUORATE_FORBIDDEN`, or with `QUORATE_BUSY` if the inputs that wait here are too large.
   */
  async require(actions: readonly Action[]): Promise<User> {
    const { authorization, caller } = this.#parts;
    const releases: (() => void)[] = [];
    try {
      for (const action of actions) releases.push(countInput(authorization, action));
      const user = await this.user();
      const { role } = caller();
      const decide = async (action: Action) => authorization.allow({ ...action, user, role });
      const decisions: unknown[] = await this.#ask(() => Promise.all(actions.map(decide)));
      // Only `true` allows an action. A mistake, such as returning a record, must not open the
      // service.
      const rejected = actions.find((_action, position) => decisions[position] !== true);
      if (rejected !== undefined) throw forbidden(rejected);
      return user;
    } finally {
      for (const release of releases) release();
    }
  }

  /** Repeats `require` for a watch until it fails, or until the returned function is called. */
  keepChecking(actions: readonly Action[], onFailure: (error: unknown) => void): () => void {
    const { clock } = this.#parts;
    let cancelTimer: (() => void) | undefined;
    let isOver = false;
    const onRejected = (error: unknown): void => {
      if (!isOver) onFailure(error);
    };
    const check = (): void => {
      this.require(actions).then(scheduleCheck, onRejected);
    };
    const scheduleCheck = (): void => {
      if (!isOver) cancelTimer = clock.schedule(clock.now() + VALID_MS, check);
    };
    scheduleCheck();
    return () => {
      isOver = true;
      cancelTimer?.();
    };
  }

  async #identify(): Promise<User> {
    const { authorization, caller } = this.#parts;
    const details = caller();
    if (authorization.identify === undefined) return { id: details.name };
    const user = await this.#ask(async () => {
      const found = (await authorization.identify?.(details)) ?? undefined;
      if (found === undefined || typeof found.id === "string") return found;
      throw new TypeError("authorize.identify must return undefined or an object with a string id");
    });
    if (user !== undefined) return user;
    throw new QuorateError({
      code: "QUORATE_UNAUTHENTICATED",
      message: "the service does not recognize the user",
      hint: "log in, or send the token or cookie that the service expects",
    });
  }

  /**
   * Runs code of the application with a time limit. Its errors are reported as defects, and callers
   * never see their messages.
   */
  async #ask<Result>(decide: () => Promise<Result>): Promise<Result> {
    const { clock, onDefect } = this.#parts;
    const timeout = Promise.withResolvers<never>();
    const cancelTimer = clock.schedule(clock.now() + TIMEOUT_MS, () => {
      timeout.reject(new Error(`the option authorize has not decided within ${TIMEOUT_MS} ms`));
    });
    try {
      return await Promise.race([inEmptyContext(decide), timeout.promise]);
    } catch (error) {
      onDefect(error);
      const message = "the service could not decide whether the request is allowed";
      throw new QuorateError({ code: "QUORATE_INTERNAL", reason: "authorize", message });
    } finally {
      cancelTimer();
    }
  }
}

export function callActions(calls: readonly Call[]): readonly Action[] {
  return calls.map(({ path, input }) => ({ type: "call", path, input }));
}

/**
 * Returns the actions of a query. The empty query only finds the leader, so it needs no permission.
 *
 * The built-in queries for a change feed and for rows both reveal a whole table. They share one
 * type of action, so that an application that hides a feed also hides the rows.
 */
export function queryActions({ path, input }: Call): readonly Action[] {
  if (path === emptyQuery.path) return [];
  const table = tableRevealedBy({ path, input });
  return table === undefined ? [{ type: "query", path, input }] : tableActions(table);
}

export function tableActions(table: string): readonly Action[] {
  return [{ type: "changes", path: table, input: undefined }];
}

export function adminActions(route: string): readonly Action[] {
  return [{ type: "admin", path: route, input: undefined }];
}

/**
 * Returns the idempotency key under which the cluster stores the result. With shared keys, a user
 * who guesses the key of another would receive that user's result, or block that user's call.
 */
export function keyOfUser({ id }: User, key: string): string {
  return hash("sha256", JSON.stringify([id, key]), "base64url");
}

function forbidden({ type, path }: Action): QuorateError {
  const subject = { call: "call", query: "query", changes: "change feed", admin: "request" }[type];
  return new QuorateError({
    code: "QUORATE_FORBIDDEN",
    message: `the service does not allow this user the ${subject} ${path.slice(0, 256)}`,
    hint: "check the user and the input; the option authorize of the service decides",
  });
}
