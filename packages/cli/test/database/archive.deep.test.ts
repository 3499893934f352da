// Starts a cluster from every index of an archive, even from the middle of a transaction.

import { expect, it } from "vitest";
import { clusterAt, contentsOf, histories } from "./restores.ts";

it.each(histories)("restores a cluster that can write at every index of $name", async (history) => {
  expect(await contentsOf(history, clusterAt)).toEqual(history.contents);
});
