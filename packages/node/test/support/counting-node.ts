// A node of `startNode` as a member of the `Site` or the `Fleet` of Raft's tests.

import type { Member, MemberOptions } from "@quorate/raft/fixtures";
import { startNode } from "../../src/index.ts";
import { counters, hit, type Node } from "./state-cluster.ts";

type Counting = Pick<Member, "hit" | "hits">;
export type CountingNode = Node & Counting;

/** By default, `close()` does not wait, because time stands still while a test awaits it. */
export async function startCounting(
  options: MemberOptions,
  closeTimeoutMs = 0,
): Promise<CountingNode> {
  const node = await startNode({ ...options, state: { counters }, closeTimeoutMs });
  const counting: Counting = {
    hit: (bounds) => node.call.counters.add(hit, bounds),
    hits: () => node.read.counters.get("hits"),
  };
  return Object.assign(node, counting);
}
