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
  readonly onStarted?: ((node: StateNode<S>) => unknown) | undefined;
};

/** A write may wait for other transactions, and for an election. */
const DEFAULT_TIMEOUT_MS = 30_000;
/** Long enough to index a large table. An endless migration must not stop all writes for ever. */
const DEFAULT_STATEMENT_HANG_MS = 300_000;

/** Resolves when the member has caught up. A failed start closes the node. */
export async function startDatabase<S extends State>(
  settings: StartSettings<S>,
): Promise<Database<S>> {
  const { clock, signal, timeoutMs = DEFAULT_TIMEOUT_MS } = settings;
  const { statementHangMs = DEFAULT_STATEMENT_HANG_MS } = settings;
  const extension = new SqlExtension(settings);
  const { engine, runId } = extension;
  let node: StateNode<S> | undefined;
  try {
    node = await settings.startNode(extension);
    extension.attach(node);
    using _ = reportProgress(node, engine, clock);
    await settings.onStarted?.(node);
    const link = new LeaderLink(node, { timeoutMs, statementHangMs });
    const driver = new Driver({ link, engine, repair: extension.repair, clock, runId });
    const patient = { timeoutMs: Infinity, ...(signal !== undefined && { signal }) };
    // The file is as old as the last checkpoint. A stale read could otherwise miss a whole table.
    await node.ready(patient);
    await untilCreated({ ...settings, driver, extension }, patient);
    // Without a peer, corruption ends in a stop. The start must report it, and not the first query.
    if (peersOf(node).length === 0) await extension.repair.whenIntact(() => {}, patient);
    return new Database(node, driver, extension);
  } catch (error) {
    await node?.close({ timeoutMs: 0 });
    engine.close();
    throw error;
  }
}
