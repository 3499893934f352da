// `restore` prints the same steps as the guide, and these steps restore a cluster.

import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { Site } from "../../src/service/site.ts";

const guide = readFileSync(new URL("../../../../docs/operate/backup.md", import.meta.url), "utf8");
const steps = [
  "move their data directories away",
  "longest time to live",
  "Start all nodes",
  "members add ID",
];

test("the command prints the steps of the guide, and they restore a cluster", async () => {
  const site = await Site.create();
  const addressOf = (id: string) => {
    const { peer, http } = site.addressOf(id);
    return { peer, http: http.replace("https://", "") };
  };
  const flagsOf = (id: string) => `--peer ${addressOf(id).peer} --http ${addressOf(id).http}`;
  site.env["QUORATE_ENDPOINTS"] = addressOf("n1").http;
  const old = { cluster: "old", data: site.path("~/old/{id}"), members: { n1: addressOf("n1") } };
  site.configure("~/cluster.json", old);
  await site.start(["n1"], "~/cluster.json");
  await site.quorate("counter add hits 7");
  await site.quorate("snapshot save ~/backup");
  await site.stop(["n1"]);

  const printed = await site.quorate("restore ~/backup --data ~/new/n1 --id n1");
  expect(steps.filter((step) => !guide.includes(step))).toEqual([]);
  expect(steps.filter((step) => !printed.includes(step))).toEqual([]);

  const members = { n1: addressOf("n1"), n2: addressOf("n2") };
  const data = site.path("~/new/{id}");
  site.configure("~/cluster.json", { cluster: "old", data, members });
  await site.start(["n1", "n2"], "~/cluster.json");
  await site.quorate(`members add n2 ${flagsOf("n2")} --wait`);
  expect(await vi.waitFor(() => site.quorate("counter get hits"), 60_000)).toBe("7\n");
}, 120_000);
