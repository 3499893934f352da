// The check with which most tests of a cluster end.

import { createHash } from "node:crypto";
import { expect } from "vitest";
import type { VirtualCluster } from "./virtual-cluster.ts";

/** Expects that no member has failed, and that all have the same intact file. */
export async function expectEqualFiles(cluster: VirtualCluster): Promise<void> {
  expect(cluster.problems.filter(({ type }) => type === "failed")).toEqual([]);
  const files = await cluster.files();
  const digests = files.map((bytes) => createHash("sha256").update(bytes).digest("hex"));
  expect(new Set(digests).size).toBe(1);
  for (const database of cluster.running.values()) {
    const report = await database.stale.sql`pragma integrity_check`;
    expect(report).toEqual([{ integrity_check: "ok" }]);
  }
}
