// Starts a member with a database. `openDatabase` calls this with a worker thread and real
// adapters, and simulations call it with their own.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { Driver } from "../calls/driver.ts";
import { LeaderLink } from "../calls/leader-link.ts";
import { Database } from "../database.ts";
import { peersOf } from "../repair/fetch.ts";
import { untilCreated } from "./creation.ts";
import { type ExtensionSettings, SqlExtension } from "./extension.ts";
import { reportProgress } from "./progress.ts";

type StartSettings<S extends State> = ExtensionSettings & {
  /** Starts the node. Its snapshot store must be a `databaseStore` in `directory`. */
  readonly startNode: (extension: SqlExtension) => Promise<StateNode<S>>;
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
  const { clock, timeoutMs = DEFAULT_TIMEOUT_MS } = settings;
  const { statementHangMs = DEFAULT_STATEMENT_HANG_MS } = settings;
  const extension = new SqlExtension(settings);
  const { engine, runId } = extension;
  let node: StateNode<S> | undefined;
  try {
    node = await settings.startNode(extension);
    extension.attach(node);
  } catch (error) {
    await node?.close({ timeoutMs: 0 });
    engine.close();
    throw error;
  }
  const link = new LeaderLink(node, { timeoutMs, statementHangMs });
  const driver = new Driver({ link, engine, repair: extension.repair, clock, runId });
  const database = new Database(node, driver, extension);
  return { database, opened: open(database, settings) };
}

async function open<S extends State>(
  { node, driver, extension }: Database<S>,
  settings: StartSettings<S>,
): Promise<void> {
  const { clock, signal } = settings;
  const patient = { timeoutMs: Infinity, ...(signal !== undefined && { signal }) };
  try {
    using _ = reportProgress(node, extension.engine, clock);
    await node.ready(patient);
    await untilCreated({ ...settings, driver, extension }, patient);
    // Without a peer, corruption ends in a stop. The start must report it, and not the first query.
    if (peersOf(node).length === 0) await extension.repair.whenIntact(() => {}, patient);
    await settings.onCreated?.();
    driver.gate.open();
  } catch (error) {
    const failure = signal?.aborted === true ? undefined : error;
    // The waiting calls reject last, so that their callers find the directory free.
    await node.abort(failure).finally(() => driver.gate.fail(error));
    throw error;
  }
}
