// `doctor` on the only survivor of a cluster whose members advertise no HTTP address. The node
// explains its missing leader only after some seconds.

import { MemoryCluster } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

test("doctor names recover, and not itself, if the other voters stay silent", async () => {
  await using cluster = new MemoryCluster(3);
  cluster.listsHttp = false;
  await Promise.all(cluster.ids.map((id) => cluster.startNode(id)));
  await cluster.leader();
  await cluster.stopNode("n2");
  await cluster.stopNode("n3");
  const doctor = async (): Promise<string> => {
    const argv = ["doctor", "--endpoints", "http://n1.test"];
    const shown = await run(argv, {}, { fetch: (url, init) => cluster.fetch(url, init ?? {}) });
    return shown.stdout;
  };

  await expect.poll(doctor, { timeout: 20_000 }).toMatch(/^Cause: node "n1" has no leader/);

  const advice = await doctor();
  expect(advice).toMatch(
    /^Cause: .*if their data is gone for good, run `quorate recover`, which loses /m,
  );
  expect(advice).not.toContain("quorate doctor");
});
