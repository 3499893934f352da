// Names that code samples in any document can use without declaring them: the most common exports,
// plus a node for an example shop application.
import type { StateClient } from "@quorate/client";
import type { StartNodeOptions } from "@quorate/node";
import type { Database } from "@quorate/sqlite";
import { defineState, locks, type Logger, rejection, start, table } from "quorate";

export { runCli } from "@quorate/cli";
export { msgpackCodec } from "@quorate/codec-msgpack";
export { serve } from "@quorate/server";
export { openDatabase } from "@quorate/sqlite";
export { tcp } from "@quorate/transport-tcp";
export { defineState, locks, rejection, start, table };

export const tables = {
  counters: table<number>("counters"),
  orders: table<{ readonly cents: number }>("orders"),
};
export const counters = defineState({
  tables: { counters: tables.counters },
  commands: { add: (_tables, { by }: { name: string; by: number }) => by },
  queries: { get: ({ counters }, name: string) => counters.get(name) },
});
export const shop = defineState({
  tables: { orders: tables.orders },
  commands: { buy: (_tables, left: number) => rejection("SOLD_OUT", { left }) },
});
const carts = defineState({
  tables: { carts: table<string[]>("carts") },
  commands: { add: (_tables, _input: { owner: string; item: string }) => 1 },
  queries: { get: ({ carts }, owner: string) => carts.get(owner) },
});
const flags = defineState({
  tables: { flags: table<boolean>("flags") },
  commands: {},
  queries: { all: (): string[] => [] },
});

export const state = { carts, counters, flags, shop, locks: locks.state };
export const node = await start({ state });
export declare const options: StartNodeOptions<typeof state>;
export declare const client: StateClient<typeof state>;
export declare const db: Database;
export declare const signal: AbortSignal;
export declare const peers: string;
export declare const secret: string;
export declare const id: string;
export declare const item: string;
export declare const banner: { hidden: boolean };
export declare function show(value: unknown): void;
export declare function report(): Promise<void>;
export declare const logger: Logger;
