// An application process that generates its own SQL load.
//
// Usage: `application SETTINGS_AS_JSON`
import { setTimeout as delay, setImmediate as nextTurn } from "node:timers/promises";
import { serveActions } from "../control-port.ts";
import { closedLoop, oneByOne, type Sequence } from "../load.ts";
import {
  type OperationName,
  type ReadOptions,
  Shop,
  type SqlClient,
  type Written,
} from "./shop.ts";

export type Engine =
  | { readonly name: "quorate" | "driver" | "plain"; readonly reads: ReadOptions }
  | { readonly name: "postgres"; readonly url: string };

interface Settings {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly controlPort: number;
  readonly adminPort: number;
  readonly engine: Engine;
}

export interface Plan {
  readonly operation: OperationName;
  readonly callers: number;
  readonly forMs: number;
  /** How long each caller waits between operations. The pause doesn't count towards latency. */
  readonly pauseMs: number | undefined;
}

export type Actions = typeof actions;

const writes: ReadonlySet<OperationName> = new Set(["insert", "transaction", "batch"]);

const settings: Settings = JSON.parse(process.argv[2] ?? "");
const client = await openClient(settings);
const shop = new Shop(client);

const actions = {
  status: () => client.status(),
  createTables: () => shop.createTables(),
  takeSnapshot: () => client.takeSnapshot?.(),
  written: () => shop.written,
  audit: (written: Written) => shop.audit(written),
  /** Waits until all acknowledged writes are visible to stale reads. */
  catchUp: () => shop.operations.read(),
  insertOneByOne: (sequence: Sequence) => oneByOne(shop.operations.insert, sequence),
  importOrders: ({ rows, forMs }: { rows: number; forMs: number }) =>
    closedLoop(() => shop.importOrders(rows), 1, forMs),

  /**
   * Runs a workload and returns the raw latencies, because percentiles from different processes
   * can't be merged.
   */
  async load(plan: Plan) {
    const operation = shop.operations[plan.operation];
    // Yield between calls, as a server would between real requests. Otherwise calls that don't do
    // any I/O would starve the event loop.
    const mustYield = !writes.has(plan.operation) || settings.engine.name === "driver";
    const latenciesMs: number[] = [];
    const request = async (): Promise<void> => {
      const requestedAtMs = performance.now();
      await operation();
      latenciesMs.push(performance.now() - requestedAtMs);
      if (plan.pauseMs !== undefined) await delay(plan.pauseMs);
      else if (mustYield) await nextTurn();
    };
    const startMs = performance.now();
    await closedLoop(request, plan.callers, plan.forMs);
    return { latenciesMs, elapsedMs: performance.now() - startMs };
  },
};

/**
 * Imports only the selected client, because with `--against` the other commit might not have the
 * `pg` package.
 */
async function openClient({ engine, id, members, adminPort }: Settings): Promise<SqlClient> {
  switch (engine.name) {
    case "quorate":
      return (await import("./quorate-client.ts")).openQuorate(id, members, engine.reads);
    case "driver":
      return (await import("./driver-client.ts")).openDriver(
        { id, members, adminPort },
        engine.reads,
      );
    case "postgres":
      return (await import("./postgres-client.ts")).openPostgres(engine.url);
    case "plain":
      return (await import("./plain-client.ts")).openPlain(`${id}.db`);
  }
}

serveActions(actions, settings.controlPort);
