// Starts a node that has a database. `openDatabase` calls this with a worker thread and real
// adapters, while simulations supply their own.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { StatementRouter, type SqlConsistency } from "../calls/statement-router.ts";
import { LeaderLink } from "../calls/leader-link.ts";
import { Database } from "../database.ts";
import { KillableReads } from "../killable/killable-reads.ts";
import type { ReadPool } from "../killable/pool.ts";
import { peersOf } from "../repair/fetch.ts";
import { untilCreated } from "./creation.ts";
import { type DatabaseSettings, DatabaseEngine } from "./database-engine.ts";
import { reportProgress } from "./progress.ts";

type StartSettings<S extends State> = DatabaseSettings & {
  /**
   * Starts the node, which must be configured with `host.database` and with a `databaseStore` in
   * `directory`.
   */
  readonly startNode: (engine: DatabaseEngine) => Promise<StateNode<S>>;
  /**
   * The process pool for reads that may need to be killed. Simulations don't have one, because
   * virtual time can't wait for a real process.
   */
  readonly readPool?: ReadPool | undefined;
  readonly consistency?: SqlConsistency | undefined;
  readonly timeoutMs?: number | undefined;
  readonly statementHangMs?: number | undefined;
  readonly allowsLongWrites?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called once the cluster has a database. No statements run until it resolves. */
  readonly onCreated?: () => Promise<void>;
};

/**
 * The default is generous because a write may have to wait for other transactions and for an
 * election.
 */
const DEFAULT_TIMEOUT_MS = 30_000;
/**
 * Long enough to build an index on a large table, while still stopping a runaway migration from
 * blocking all writes forever.
 */
const DEFAULT_STATEMENT_HANG_MS = 300_000;

/**
 * Resolves as soon as the node is running. The returned `opened` promise resolves once the node has
 * caught up, and the caller must handle its rejection. Any failure closes the node.
 */
export async function startDatabase<S extends State>(
  settings: StartSettings<S>,
): Promise<{ readonly database: Database<S>; readonly opened: Promise<void> }> {
  const { clock, consistency, timeoutMs = DEFAULT_TIMEOUT_MS } = settings;
  const { statementHangMs = DEFAULT_STATEMENT_HANG_MS, allowsLongWrites = false } = settings;
  const engine = new DatabaseEngine(settings);
  const { runId } = engine;
  let node: StateNode<S>;
  try {
    node = await settings.startNode(engine);
  } catch (error) {
    engine.close();
    throw error;
  }
  const link = new LeaderLink(node, { timeoutMs, statementHangMs, allowsLongWrites });
  const { repair } = engine;
  const { readPool: pool } = settings;
  const killable = pool && new KillableReads({ node, engine, repair, pool });
  const router = new StatementRouter({ link, engine, repair, killable, clock, runId, consistency });
  const database = new Database(node, router, engine);
  return { database, opened: open(database, settings) };
}

async function open<S extends State>(
  { node, router, engine }: Database<S>,
  settings: StartSettings<S>,
): Promise<void> {
  const { clock, signal } = settings;
  const patient = { timeoutMs: Infinity, ...(signal !== undefined && { signal }) };
  try {
    using _ = reportProgress(node, engine, clock);
    await node.ready(patient);
    await untilCreated({ ...settings, router, engine }, patient);
    // A node without peers can't repair corruption and has to stop. Wait for the check so that the
    // error is reported at startup rather than by the first query.
    if (peersOf(node).length === 0) await engine.repair.whenIntact(() => {}, patient);
    await settings.onCreated?.();
    router.gate.open();
  } catch (error) {
    const failure = signal?.aborted === true ? undefined : error;
    // Shut the node down before rejecting the waiting calls, so that the data directory is already
    // unlocked when their callers see the error.
    await node.abort(failure).finally(() => router.gate.fail(error));
    throw error;
  }
}
