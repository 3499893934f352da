// Declarations that the code samples in docs/tables/state.md assume exist.
import type { ServiceState } from "@quorate/counter";
import type { StateNode } from "@quorate/node";
import type { PageRequest, WritableTable } from "@quorate/state";

export type { PageRequest };
export declare const name: string;
export declare const item: { count: number };
export declare const cart: { id: string };
export declare const carts: WritableTable<typeof cart>;
export declare const batch: StateNode<ServiceState>["batch"];
export declare const hit: { name: string; by: number };
export declare const entry: { key: string; value: string };
