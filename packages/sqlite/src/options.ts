// The options of `openDatabase`, and the check of those that `start` does not have.

import type { DatabaseSync } from "node:sqlite";
import { check, schema } from "@quorate/contracts/adapter-kit";
import type { WorkerOptions } from "@quorate/node";
import { copyOptions } from "@quorate/contracts/internal";
import type { State } from "@quorate/state";
import type { StartOptions } from "quorate";
import { startOptions } from "quorate/internal";
import type { SqlConsistency } from "./calls/statement-router.ts";
import type { PageLimits } from "./replication/replicated-pages.ts";
import type { CreationRules } from "./start/origin.ts";

type OwnOptions<S extends State> = {
  /**
   * A SQLite file with which a new cluster begins. One node needs the file, which is only read.
   * Once the cluster has a database, a file that is not the imported one fails the start.
   */
  readonly from?: string | undefined;
  /**
   * Registers functions and extensions, and sets pragmas such as `cache_size`. It is called for
   * every new connection of every node. It must be synchronous, must not write, and must not
   * keep the connection.
   */
  readonly setup?: ((connection: DatabaseSync) => void) | undefined;
  /**
   * The level of SQL reads. With `"lease"`, most reads need no message, and are linearizable while
   * the clocks of the nodes run at nearly the same speed. With `"linearizable"`, reads ask the
   * leader, and depend on no clock. Nodes may differ. Default: `QUORATE_CONSISTENCY`, or `"lease"`.
   */
  readonly consistency?: SqlConsistency | undefined;
  /**
   * The most milliseconds for which a SQL call waits for the cluster. A slow read is ended only if
   * its call has a `timeoutMs` or a `signal` of its own. Default 30 000.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * The most milliseconds for which a write of this node may block the leader, unless its call
   * has a finite `timeoutMs` of its own. The write is then discarded. Default 300 000.
   */
  readonly statementHangMs?: number | undefined;
  /** Ends the start and closes the node, unless the database has become ready. */
  readonly signal?: AbortSignal | undefined;
  /** Tables, locks and jobs in the same cluster, as for `start`. Default: none. */
  readonly state?: S | undefined;
  /** The settings of the worker thread. With a database, Raft always runs in a worker. */
  readonly worker?: true | WorkerOptions | undefined;
  /** Replaces the files of the log and of the snapshots, but not those of the database. */
  readonly storage?: StartOptions<S>["storage"];
  /**
   * Tests use small limits.
   *
   * @internal
   */
  readonly pageLimits?: Partial<PageLimits>;
  /** @internal */
  readonly creation?: CreationRules;
  /** @internal */
  readonly keepsContext?: boolean;
};

/** The options of `openDatabase`: its own, and those of `start`. */
export type DatabaseOptions<S extends State = State> = OwnOptions<S> &
  Omit<StartOptions<S>, keyof OwnOptions<S> | "clock" | "random" | "host">;

const { callback, duration, is, object, optional, text } = schema;

const consistencySchema = schema.oneOf("lease", "linearizable");

const ownSchemas = {
  from: optional(text),
  setup: optional(callback),
  consistency: optional(consistencySchema),
  timeoutMs: optional(duration),
  statementHangMs: optional(schema.wholeNumber({ from: 1 })),
  signal: optional(schema.signal),
  worker: is(
    "absent, true or an object, because Raft runs in a worker",
    (value) => value !== false,
  ),
  storage: optional(
    is("a storage, such as files(directory)", (value) =>
      ["storage", "load", "module"].some((key) => key in Object(value)),
    ),
  ),
};

const internal = { check: () => undefined, isInternal: true };
const internalRows = { pageLimits: internal, creation: internal, keepsContext: internal };
/** The options of `start` that a database does not offer. */
const reserved = new Set(["clock", "random", "host"]);

/** Throws `QUORATE_OPTIONS_INVALID` for an unknown option, or a wrong option of the database. */
export function checkedOptions<S extends State>(options: DatabaseOptions<S>): DatabaseOptions<S> {
  const hint =
    typeof options === "string"
      ? 'pass { data: directory } or { data: ":memory:" }; the option from imports a SQLite file'
      : "correct this option of openDatabase";
  check(object(ownSchemas), { name: "", value: options, hint });
  const own = Object.entries(ownSchemas).map(([name, each]) => [name, { check: each }] as const);
  const offered = [...own, ...Object.entries(startOptions)].filter(([name]) => !reserved.has(name));
  return copyOptions("openDatabase", options, { ...Object.fromEntries(offered), ...internalRows });
}

/** Throws `QUORATE_OPTIONS_INVALID` if the variable is set to something other than a level. */
export function consistencyOfEnvironment(): SqlConsistency | undefined {
  const value = process.env["QUORATE_CONSISTENCY"] || undefined;
  const hint = "correct or unset that variable";
  check(optional(consistencySchema), { name: "the variable QUORATE_CONSISTENCY", value, hint });
  // The check has confirmed the type.
  return value as SqlConsistency | undefined;
}
