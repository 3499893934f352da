// A restore never hides the rows of a file that the option `from` names.

import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, it } from "vitest";
import { quorate } from "./commands.ts";
import { CREATE, FILL, newPath, open } from "./restores.ts";

async function countOrders(options: Parameters<typeof open>[0]): Promise<unknown> {
  await using db = await open({ ...options, onEvent() {} });
  return (await db.sql`select * from orders`).length;
}

it.for(["archive", "backup"] as const)(
  "rejects a newer file beside a restored %s",
  async (kind) => {
    const from = newPath();
    const data = newPath();
    const sources = { archive: temporaryDirectory(), backup: newPath() };
    using file = new DatabaseSync(from);
    file.exec(CREATE);
    const first = await open({ from, archive: sources.archive });
    await first.backup(sources.backup);
    await first.close();
    file.exec(FILL);

    await quorate(["restore", sources[kind], "--data", data]);

    await expect(countOrders({ data, from })).rejects.toThrow("wasn't imported");
    await expect(countOrders({ data, from })).rejects.toThrow("wasn't imported");
    expect(await countOrders({ data })).toBe(0);
    expect(await countOrders({ from, archive: temporaryDirectory() })).toBe(6);
  },
);
