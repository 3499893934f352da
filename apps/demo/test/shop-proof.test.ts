// The proof of the shop holds for correct files, and names each kind of wrong file.
import { expect, test } from "vitest";
import { proveShop, type SentOrder, type ShopFile } from "../src/sqlite/proof.ts";

const tea = { item: "tea", quantity: 2 };
const ada = { id: 1, customer: "Ada", ...tea };
const ben = { id: 2, customer: "Ben", ...tea };
const cy = { id: 3, customer: "Cy", ...tea };
const sent: readonly SentOrder[] = [
  { customer: "Ada", ...tea, result: { kind: "acknowledged", id: 1 } },
  { customer: "Ben", ...tea, result: { kind: "rejected" } },
  { customer: "Cy", ...tea, result: { kind: "unknown" } },
];

/** Returns a file whose stock matches its orders. */
function fileWith(...orders: ShopFile["orders"]): ShopFile {
  const stock = [{ item: "tea", delivered: 6, remaining: 6 - 2 * orders.length }];
  return { nodeId: "n2", sha256: "abc", integrity: "ok", stock, orders };
}

test.each([
  ["is stored", fileWith(ada, cy)],
  ["is missing", fileWith(ada)],
])("the proof holds if an order without a response %s", (_, file) => {
  const verdict = { holds: true, acknowledged: 1, stateHash: "abc", problems: [] };
  expect(proveShop(sent, [file, file])).toMatchObject(verdict);
});

test.each([
  ["1 writes lost: Ada", fileWith()],
  ["1 writes lost: Ada", fileWith({ ...ada, id: 7 })],
  ["1 writes applied more than once: Ada", fileWith(ada, { ...ada, id: 7 })],
  ["1 writes applied more than once: Cy", fileWith(ada, cy, { ...cy, id: 7 })],
  ["1 writes stored despite being rejected or never sent: Ben", fileWith(ada, ben)],
  [
    `stock doesn't add up on node "n2": sold 2 of 6 tea, with 6 left`,
    { ...fileWith(), orders: [ada] },
  ],
  [
    'integrity_check failed on node "n2": page 3 is unused',
    { ...fileWith(ada), integrity: "page 3 is unused" },
  ],
  ["the files differ: abc, def", { ...fileWith(ada), sha256: "def" }],
])("one wrong file fails the proof with: %s", (problem, file) => {
  const verdict = proveShop(sent, [fileWith(ada), file]);
  expect(verdict).toMatchObject({ holds: false, problems: [problem] });
});

test("a failure of the shop fails the proof", () => {
  const failed = { customer: "Di", ...tea, result: { kind: "failed", reason: "500" } } as const;
  expect(proveShop([...sent, failed], [fileWith(ada)]).problems).toEqual([
    "the shop returned an error: 500",
  ]);
});

test("without orders and files, nothing is proven", () => {
  expect(proveShop([], []).problems).toHaveLength(2);
});
