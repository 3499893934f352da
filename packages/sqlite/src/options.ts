// The options of `openDatabase`, and the check of those that `start` does not have.

import type { DatabaseSync } from "node:sqlite";
import { QuorateError } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/internal";
import type { AdapterModule, StartNodeOptions, StateNode, WorkerOptions } from "@quorate/node";
import { optionNames } from "@quorate/node/internal";
import type { SnapshotTuning } from "@quorate/raft";
import type { State } from "@quorate/state";
import type { StartOptions } from "quorate";
import type { PageLimits } from "./replication/replicated-pages.ts";

type OwnOptions<S extends State> = {
  /** The directory of this member. The database is in its folder `sqlite`. Default `./data`. */
  readonly data?: string | undefined;
  /**
   * A SQLite file with which a new cluster begins. One member needs the file, which is only read.
   * The option has no effect once the cluster has a database.
   */
  readonly from?: string | undefined;
  /**
   * Registers functions and extensions, and sets pragmas such as `cache_size`. It is called for
   * every new connection of every member. It must be synchronous, must not write, and must not
   * keep the connection.
   */
  readonly setup?: ((connection: DatabaseSync) => void) | undefined;
  /** The time after which a call is rejected, in milliseconds. Default 30 000. */
  readonly timeoutMs?: number | undefined;
  /**
   * The most milliseconds for which a write of this member may block the leader, unless its call
   * has a finite `timeoutMs` of its own. The write is then discarded. Default 300 000.
   */
  readonly statementHangMs?: number | undefined;
  /** Ends the wait of `openDatabase` for its cluster, and closes the member. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Called and awaited before that wait, for example to serve the status of a member that catches
   * up. If it rejects, `openDatabase` closes the member and rejects too.
   */
  readonly onStarted?: ((node: StateNode<S>) => unknown) | undefined;
  /** Tables, locks and jobs in the same cluster, as for `start`. Default: none. */
  readonly state?: S | undefined;
  /** The settings of the worker thread. With a database, Raft always runs in a worker. */
  readonly worker?: true | WorkerOptions | undefined;
  /** Replaces the files of the log and of the snapshots, but not those of the database. */
  readonly storage?: AdapterModule | undefined;
  readonly snapshots?: (SnapshotTuning & { readonly store?: AdapterModule }) | undefined;
  /** Replaces TCP. */
  readonly transport?: AdapterModule | undefined;
  /** Replaces msgpack. */
  readonly codec?: AdapterModule | undefined;
  /** A database needs a disk. */
  readonly ephemeral?: false | undefined;
  /**
   * Tests use small limits.
   *
   * @internal
   */
  readonly pageLimits?: Partial<PageLimits>;
};

/** The options of `openDatabase`: its own, and those of `start`. */
export type DatabaseOptions<S extends State = State> = OwnOptions<S> &
  Omit<StartOptions<S>, keyof OwnOptions<S> | "clock" | "random" | "host">;

const { callback, duration, is, object, optional, text } = schema;

const adapter = optional(object({ module: is("a URL", (value) => value !== undefined) }));
const ownSchemas = {
  data: optional(text),
  from: optional(text),
  setup: optional(callback),
  timeoutMs: optional(duration),
  statementHangMs: optional(schema.wholeNumber({ from: 1 })),
  signal: optional(schema.signal),
  onStarted: optional(callback),
  worker: is(
    "absent, true or an object, because Raft runs in a worker",
    (value) => value !== false,
  ),
  storage: adapter,
  snapshots: optional(object({ store: adapter })),
  ephemeral: is("absent or false, because a database needs a disk", (value) => !value),
};

type NameOfStart = Exclude<
  keyof DatabaseOptions,
  keyof typeof ownSchemas | keyof StartNodeOptions<State> | "pageLimits"
>;
/** The options that `start` adds to those of `startNode`. The type keeps this list complete. */
const addedByStart: Readonly<Record<NameOfStart, true>> = { secret: true, codec: true };
/** The options of `startNode` that `openDatabase` sets itself. */
const reserved = new Set(["clock", "random", "host"]);

/** Throws `QUORATE_OPTIONS_INVALID`. `start` checks all other options. */
export function checkOptions(options: unknown): void {
  const hint = "correct this option of openDatabase";
  check(object(ownSchemas), { name: "", value: options, hint });
  const { names, groups } = optionNames();
  const all = [...Object.keys({ ...ownSchemas, ...addedByStart }), ...names];
  const { pageLimits: _internal, ...given }: Record<string, unknown> = Object(options);
  checkNames(
    given,
    all.filter((name) => !reserved.has(name)),
    "",
  );
  for (const [group, known] of Object.entries(groups)) checkNames(given[group], known, `${group}.`);
}

/** `start` would reject these names too, but with its own name and its own list. */
function checkNames(group: unknown, known: readonly string[], prefix: string): void {
  if (typeof group !== "object" || group === null) return;
  const unknown = Object.keys(group).find((name) => !known.includes(name));
  if (unknown === undefined) return;
  // `ephemeral` is known only so that its error can give the reason.
  const usable = new Set(known.filter((name) => name !== "ephemeral"));
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `openDatabase has no option ${prefix}${unknown}`,
    hint: `use one of ${[...usable].toSorted().join(", ")}`,
    details: { option: prefix + unknown },
  });
}
