// Checks that the table notes that an earlier release stored still tell a rename from other changes.
//
// The sample's first release declared `accounts`, `scratch` and `spare`, and filled the first two.
// Its second release added `outbox`, which it filled and emptied, and `refunds`. It also replaced
// `scratch` with a drop step, which hasn't run.

import { join } from "node:path";
import { start } from "quorate";
import { describe, expect, onTestFinished, test } from "vitest";
import { ledgerWith } from "./programs.ts";
import { copySample, logger, places } from "./samples.ts";

async function open(data: string, tables: readonly string[]) {
  const node = await start({ cluster: "ledger", state: ledgerWith(tables), data, logger });
  onTestFinished(() => node.close());
  return node;
}

describe.each(places)("with the notes in the %s", (place) => {
  const copy = () => join(copySample("format-3", "table-notes"), place);

  test.each([
    { table: "wallets", which: "isn't in the notes" },
    { table: "refunds", which: "is newer and has never had a record" },
  ])("replacing a table with one that $which is refused as a rename", async ({ table }) => {
    const node = await open(copy(), [table]);
    await expect(node.call.ledger.fill(table)).rejects.toMatchObject({
      code: "QUORATE_STATE_INVALID",
      message: expect.stringMatching(`"${table}" is new and empty.* in table "accounts"`),
    });
  });

  test.each([
    { tables: ["spare"], change: "only keeping a table of the same age" },
    { tables: ["outbox"], change: "only keeping a table that has had a record" },
    { tables: ["wallets", "accounts"], change: "adding a table next to a dropped one" },
  ])("$change isn't a rename, and loses nothing", async ({ tables }) => {
    const data = copy();
    const [written = ""] = tables;
    const node = await open(data, tables);
    await node.call.ledger.fill(written);
    await node.close();

    const filled = ["accounts", "scratch", written];
    const reopened = await open(data, filled);
    for (const table of filled) expect(await reopened.read.ledger.balance(table)).toBe(100);
  });
});
