// Defines the options for `openDatabase`, and validates the ones that aren't shared with `start`.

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
   * The path of a SQLite file to import when the cluster is first created. Only one node needs the
   * file, and it's never modified. Once the cluster has a database, startup fails if this isn't the
   * file that was imported.
   */
  readonly from?: string | undefined;
  /**
   * A callback for registering functions, loading extensions and setting pragmas such as
   * `cache_size`. It's called for every new connection on every node. It must be synchronous, and
   * must not write to the database or keep a reference to the connection.
   */
  readonly setup?: ((connection: DatabaseSync) => void) | undefined;
  /**
   * The consistency level for SQL reads. With `"linearizable"`, reads check with the leader and
   * don't depend on clocks. With `"lease"`, most reads skip that check, but they can be stale after
   * a VM pause that stops the clocks. Each node can use a different level. Defaults to
   * `QUORATE_CONSISTENCY` if set, or `"linearizable"` otherwise.
   */
  readonly consistency?: SqlConsistency | undefined;
  /**
   * How long a SQL call waits for the cluster, in milliseconds. This doesn't interrupt a slow read;
   * for that, pass `timeoutMs` to the call itself. Defaults to 30,000.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * How long a write from this node may block the leader before it's discarded, in milliseconds.
   * This doesn't apply to calls that have their own finite `timeoutMs`. With the better-sqlite3
   * driver in standby mode, any statement that runs for longer kills its process. Defaults to
   * 300,000.
   */
  readonly statementHangMs?: number | undefined;
  /** Cancels startup and closes the node. Has no effect once the database is ready. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Tables, locks and jobs to run in the same cluster, as in `start`. There are none by default.
   */
  readonly state?: S | undefined;
  /** Worker thread options. Raft always runs in a worker thread when there's a database. */
  readonly worker?: true | WorkerOptions | undefined;
  /** Custom storage for the log and snapshots. The database files stay in the data directory. */
  readonly storage?: StartOptions<S>["storage"];
  /**
   * Lets tests use smaller limits.
   *
   * @internal
   */
  readonly pageLimits?: Partial<PageLimits>;
  /** @internal */
  readonly creation?: CreationRules;
  /** @internal */
  readonly keepsContext?: boolean;
  /**
   * For applications that can't pass a timeout with each call. Lets every write run for up to
   * `statementHangMs`, and doesn't time out writes while the leader is working on a long one.
   *
   * @internal
   */
  readonly allowsLongWrites?: boolean;
  /**
   * See `HttpPort.liveness`.
   *
   * @internal
   */
  readonly liveness?: Int32Array;
  /**
   * The `QUORATE_*` variables that the caller reads itself, so that they aren't refused as unused.
   *
   * @internal
   */
  readonly callerVariables?: readonly string[];
};

/** Options for `openDatabase`, including those inherited from `start`. */
export type DatabaseOptions<S extends State = State> = OwnOptions<S> &
  Omit<StartOptions<S>, keyof OwnOptions<S> | "clock" | "random" | "host">;

const { callback, duration, is, object, optional } = schema;

const consistencySchema = schema.oneOf("lease", "linearizable");

const ownSchemas = {
  from: optional(schema.filePath),
  setup: optional(callback),
  consistency: optional(consistencySchema),
  timeoutMs: optional(duration),
  statementHangMs: optional(schema.wholeNumber({ from: 1 })),
  signal: optional(schema.signal),
  worker: is(
    "undefined, true or an object (Raft always runs in a worker thread)",
    (value) => value !== false,
  ),
  storage: optional(
    is("a storage adapter, such as `files(directory)`", (value) =>
      ["storage", "load", "module"].some((key) => key in Object(value)),
    ),
  ),
};

const internal = { check: () => undefined, isInternal: true };
const internalRows = {
  pageLimits: internal,
  creation: internal,
  keepsContext: internal,
  allowsLongWrites: internal,
  liveness: internal,
  callerVariables: internal,
};
/** Options that `start` accepts but `openDatabase` doesn't. */
const reserved = new Set(["clock", "random", "host"]);

/**
 * Validates and copies the options. Throws `QUORATE_OPTIONS_INVALID` if an option is unknown or a
 * database option has an invalid value.
 */
export function checkedOptions<S extends State>(options: DatabaseOptions<S>): DatabaseOptions<S> {
  const hint =
    typeof options === "string"
      ? 'pass `{ data: directory }` or `{ data: ":memory:" }`; to import a SQLite file, use ' +
        "the `from` option"
      : "fix this option in your call to `openDatabase`";
  check(object(ownSchemas), { name: "", value: options, hint });
  const own = Object.entries(ownSchemas).map(([name, each]) => [name, { check: each }] as const);
  const offered = [...own, ...Object.entries(startOptions)].filter(([name]) => !reserved.has(name));
  return copyOptions("openDatabase", options, { ...Object.fromEntries(offered), ...internalRows });
}

/**
 * Reads `QUORATE_CONSISTENCY`. Throws `QUORATE_OPTIONS_INVALID` if it isn't a valid consistency
 * level.
 */
export function consistencyOfEnvironment(): SqlConsistency | undefined {
  const value = process.env["QUORATE_CONSISTENCY"] || undefined;
  const hint = "fix or unset the environment variable";
  const name = "environment variable QUORATE_CONSISTENCY";
  check(optional(consistencySchema), { name, value, hint });
  // The cast is safe because the value was validated above.
  return value as SqlConsistency | undefined;
}
