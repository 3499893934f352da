// Starts a node with a database. `openDatabase` calls this with a worker thread and real
// adapters, and simulations call it with their own.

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
  /** Starts the node with `host.database`, and with a `databaseStore` in `directory`. */
  readonly startNode: (engine: DatabaseEngine) => Promise<StateNode<S>>;
  /** Runs the reads that can be killed. Virtual time cannot wait for a process, and has none. */
  readonly readPool?: ReadPool | undefined;
  readonly consistency?: SqlConsistency | undefined;
  readonly timeoutMs?: number | undefined;
  readonly statementHangMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Awaited when the cluster has a database, before the first statement. */
  readonly onCreated?: () => Promise<void>;
};

/** A write may wait for other transactions, and for an election. */
const DEFAULT_TIMEOUT_MS = 30_000;
/** Long enough to index a large table. An endless migration must not stop all writes for ever. */
const DEFAULT_STATEMENT_HANG_MS = 300_000;

/**
 * Resolves when the node runs. `opened` resolves when it has caught up, and the caller must handle
 * its rejection. Any failure closes the node.
 */
export async function startDatabase<S extends State>(
  settings: StartSettings<S>,
): Promise<{ readonly database: Database<S>; readonly opened: Promise<void> }> {
  const { clock, consistency = "lease", timeoutMs = DEFAULT_TIMEOUT_MS } = settings;
  const { statementHangMs = DEFAULT_STATEMENT_HANG_MS } = settings;
  const engine = new DatabaseEngine(settings);
  const { runId } = engine;
  let node: StateNode<S>;
  try {
    node = await settings.startNode(engine);
  } catch (error) {
    engine.close();
    throw error;
  }
  const link = new LeaderLink(node, { timeoutMs, statementHangMs });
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
    // Without a peer, corruption ends in a stop. The start must report it, and not the first query.
    if (peersOf(node).length === 0) await engine.repair.whenIntact(() => {}, patient);
    await settings.onCreated?.();
    router.gate.open();
  } catch (error) {
    const failure = signal?.aborted === true ? undefined : error;
    // The waiting calls reject last, so that their callers find the directory free.
    await node.abort(failure).finally(() => router.gate.fail(error));
    throw error;
  }
}
