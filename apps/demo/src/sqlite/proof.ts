// Verifies the shop by comparing the responses that customers received with each node's database
// file. Every order has a distinct customer name, and no database constraint enforces that, so a
// duplicated order will show up as two rows.

import { isDeepStrictEqual } from "node:util";
import { describeWrites, type Verdict } from "../proof.ts";

/**
 * `unknown` means that the node died before responding, and `failed` means that it returned an
 * unexpected error.
 */
export type Result =
  | { readonly kind: "acknowledged"; readonly id: number }
  | { readonly kind: "rejected" | "unknown" }
  | { readonly kind: "failed"; readonly reason: string };

type Order = { readonly customer: string; readonly item: string; readonly quantity: number };
type Shelf = { readonly item: string; readonly delivered: number; readonly remaining: number };

export type SentOrder = Order & { readonly result: Result };

/** The contents of one node's database, as read by plain SQLite. */
export type ShopFile = {
  readonly nodeId: string;
  readonly sha256: string;
  /** The result of `PRAGMA integrity_check`. */
  readonly integrity: string;
  readonly stock: readonly Shelf[];
  readonly orders: readonly (Order & { readonly id: number })[];
};

/** Checks every order against every file. The verdict's state hash is the files' SHA-256. */
export function proveShop(sent: readonly SentOrder[], files: readonly ShopFile[]): Verdict {
  const { lost, duplicated, unwanted } = compareOrders(sent, files);
  const acknowledged = countOf(sent, "acknowledged");
  const hashes = new Set(files.map(({ sha256 }) => sha256));
  const problems: string[] = [];
  if (acknowledged === 0) problems.push("no orders were acknowledged, so there's nothing to check");
  if (files.length === 0) problems.push("no files were read");
  if (lost.size > 0) problems.push(describeWrites("lost", lost));
  if (duplicated.size > 0) problems.push(describeWrites("applied more than once", duplicated));
  if (unwanted.size > 0) {
    problems.push(describeWrites("stored despite being rejected or never sent", unwanted));
  }
  const failure = sent.map(({ result }) => result).find(({ kind }) => kind === "failed");
  if (failure?.kind === "failed") problems.push(`the shop returned an error: ${failure.reason}`);
  problems.push(...files.flatMap((file) => problemsOfFile(file)));
  if (hashes.size > 1) problems.push(`the files differ: ${[...hashes].join(", ")}`);
  return {
    holds: problems.length === 0,
    acknowledged,
    lost: lost.size,
    duplicated: duplicated.size,
    stateHash: hashes.size === 1 ? files[0]?.sha256 : undefined,
    problems,
  };
}

export function countOf(sent: readonly SentOrder[], kind: Result["kind"]): number {
  return sent.filter(({ result }) => result.kind === kind).length;
}

/** Returns the customers whose orders are wrong in at least one file. */
function compareOrders(sent: readonly SentOrder[], files: readonly ShopFile[]) {
  const lost = new Set<string>();
  const duplicated = new Set<string>();
  const unwanted = new Set<string>();
  const notRejected = sent.filter(({ result }) => result.kind !== "rejected");
  const mayExist = new Set(notRejected.map(({ customer }) => customer));
  for (const file of files) {
    const stored = Map.groupBy(file.orders, ({ customer }) => customer);
    for (const [customer, rows] of stored) {
      if (rows.length > 1) duplicated.add(customer);
      if (!mayExist.has(customer)) unwanted.add(customer);
    }
    for (const { result, ...order } of sent) {
      if (result.kind !== "acknowledged") continue;
      const expected = { ...order, id: result.id };
      const rows = stored.get(order.customer) ?? [];
      if (!rows.some((row) => isDeepStrictEqual({ ...row }, expected))) lost.add(order.customer);
    }
  }
  return { lost, duplicated, unwanted };
}

function problemsOfFile({ nodeId, integrity, stock, orders }: ShopFile): readonly string[] {
  const problems =
    integrity === "ok" ? [] : [`integrity_check failed on node "${nodeId}": ${integrity}`];
  for (const { item, delivered, remaining } of stock) {
    const ofItem = orders.filter((order) => order.item === item);
    const sold = ofItem.reduce((sum, { quantity }) => sum + quantity, 0);
    if (remaining < 0 || sold + remaining !== delivered) {
      problems.push(
        `stock doesn't add up on node "${nodeId}": sold ${sold} of ${delivered} ${item}, with ` +
          `${remaining} left`,
      );
    }
  }
  return problems;
}
