// Opens archives in which an earlier release left more than one history.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "@quorate/cli/fixtures";
import { program } from "@quorate/counter/main";
import { start } from "quorate";
import { expect, test } from "vitest";
import { shopState } from "./programs.ts";
import { copySample, logger, recordedWith, restore } from "./samples.ts";

type Recorded = { readonly left: string; readonly right: string; readonly sharedIndex: number };

const recorded = recordedWith("format-1", "split-archives") as Recorded;
const copy = (path: string) => join(copySample("format-1", "split-archives"), path);

/** Adds an order called "today", and returns the IDs of all orders. */
async function ordersAfterWrite(data: string): Promise<readonly string[]> {
  await using node = await start({ cluster: "shop", state: shopState, data, logger });
  await node.ready();
  await node.call.shop.order({ id: "today", item: "jam", count: 1 });
  const orders = await node.read.shop.orders("");
  return orders.map(([id]) => id);
}

test("a forked archive isn't restored until you choose a cluster", async () => {
  const archive = copy("forked");
  const { exitCode, stderr } = await runProgram(program, [
    "restore",
    archive,
    "--data",
    `${archive}-restored`,
  ]);
  expect(exitCode).not.toBe(0);
  expect(stderr).toContain(recorded.left);
  expect(stderr).toContain(recorded.right);
});

test.each(["left", "right"] as const)("the %s side of a fork can be restored", async (side) => {
  const data = await restore(copy("forked"), "--cluster-id", recorded[side]);
  expect(await ordersAfterWrite(data)).toEqual([side, "shared", "today"]);
});

test("an archive that a clone took over has the shared history and the clone's", async () => {
  const archive = copy("diverged");
  const shared = await restore(archive, "--index", String(recorded.sharedIndex));
  expect(await ordersAfterWrite(shared)).toEqual(["shared", "today"]);
  expect(await ordersAfterWrite(await restore(archive))).toEqual(["clone", "shared", "today"]);
});

test("the original node has the writes that never reached the archive", async () => {
  const orders = await ordersAfterWrite(copy("original"));
  expect(orders).toEqual(["original", "original-2", "shared", "today"]);
});

test("the original node starts a branch in an archive that a clone took over", async () => {
  const archive = copy("diverged");
  const options = { data: copy("original"), archive, archiveKey: "none", logger };
  const node = await start({ cluster: "shop", state: shopState, ...options });
  await node.ready();
  await node.close({ timeoutMs: Infinity });

  const [branchId = ""] = readdirSync(join(archive, "branches"));
  const orders = await ordersAfterWrite(await restore(archive, "--cluster-id", branchId));
  expect(orders).toEqual(["original", "original-2", "shared", "today"]);
});

test.each(["clone", "original"] as const)("the %s's branch can be restored", async (side) => {
  const archive = join(copySample("format-2", "branches"), "archive");
  const ids = recordedWith("format-2", "branches") as Record<typeof side, string>;
  const data = await restore(archive, "--cluster-id", ids[side]);
  expect(await ordersAfterWrite(data)).toEqual([side, "shared", "today"]);
});
