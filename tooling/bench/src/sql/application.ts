// One process of an application that generates its own SQL load: `application SETTINGS_AS_JSON`.
import { setImmediate as nextTurn } from "node:timers/promises";
import { serveActions } from "../control-port.ts";
import { closedLoop, oneByOne, type Sequence } from "../load.ts";
import { type OperationName, Shop, type SqlClient, type Written } from "./shop.ts";

export type Engine =
  | { readonly name: "quorate" | "plain" }
  | { readonly name: "postgres"; readonly url: string };

interface Settings {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly controlPort: number;
  readonly engine: Engine;
}

export type Actions = typeof actions;

const settings: Settings = JSON.parse(process.argv[2] ?? "");
const client = await openClient(settings);
const shop = new Shop(client);

const actions = {
  status: () => client.status(),
  createTables: () => shop.createTables(),
  written: () => shop.written,
  audit: (written: Written) => shop.audit(written),
  /** Waits until stale reads see all acknowledged writes. */
  catchUp: () => shop.operations.read(),
  insertOneByOne: (sequence: Sequence) => oneByOne(shop.operations.insert, sequence),

  /** Returns every latency, because the percentiles of several processes cannot be merged. */
  async load(plan: { operation: OperationName; callers: number; forMs: number }) {
    const operation = shop.operations[plan.operation];
    const isWeb = plan.operation === "web" || plan.operation === "staleWeb";
    const latenciesMs: number[] = [];
    const request = async (): Promise<void> => {
      const requestedAtMs = performance.now();
      await operation();
      latenciesMs.push(performance.now() - requestedAtMs);
      // A real request comes from the event loop. Reads without IO would keep it from running.
      if (isWeb) await nextTurn();
    };
    const startMs = performance.now();
    await closedLoop(request, plan.callers, plan.forMs);
    return { latenciesMs, elapsedMs: performance.now() - startMs };
  },
};

/** Loads only one client: with `--against`, the other commit may lack the package `pg`. */
async function openClient({ engine, id, members }: Settings): Promise<SqlClient> {
  switch (engine.name) {
    case "quorate":
      return (await import("./quorate-client.ts")).openQuorate(id, members);
    case "postgres":
      return (await import("./postgres-client.ts")).openPostgres(engine.url);
    case "plain":
      return (await import("./plain-client.ts")).openPlain(`${id}.db`);
  }
}

serveActions(actions, settings.controlPort);
