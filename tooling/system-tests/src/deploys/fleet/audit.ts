// Checks that what the instances reported is consistent, both with each other and with the
// cluster's state.

import { type Fleet, writesOf } from "./fleet.ts";
import type { Step } from "./instance.ts";

/**
 * Returns a description of every failed call, lost or duplicated write, and overlap between lock
 * holders. Before checking, waits for each running instance to write and to hold the lock once
 * more.
 */
export async function audit({ running, processes }: Fleet): Promise<readonly string[]> {
  const nextReports = running.flatMap((each) =>
    [/^wrote/, /^worked/].map((pattern) => each.reported(pattern, each.events.length)),
  );
  await Promise.all(nextReports);
  const writes = processes.flatMap(writesOf);
  const steps = processes.flatMap((each) =>
    each
      .textsOf("worked")
      .map((text): Step & { host: string } => ({ ...JSON.parse(text), host: each.id })),
  );
  const failures = processes.flatMap((each) => each.textsOf("failed"));
  const violations = failures.map((error) => `a call failed: ${error}`);

  for (const instance of running) {
    const counts = await instance.call("counts");
    const lost = writes.filter(({ key, count }) => counts[key] !== count);
    if (lost.length > 0) {
      violations.push(`instance "${instance.id}" is missing ${lost.length} writes`);
    }
    const values = Object.values(counts);
    if (values.some((count) => count > values.length)) violations.push("a call was applied twice");
  }

  const inOrder = steps.toSorted((one, other) => one.atMs - other.atMs);
  for (const [position, step] of inOrder.entries()) {
    const before = inOrder[position - 1] ?? step;
    const isSameHolder = step.token === before.token && step.host === before.host;
    if (isSameHolder || step.token > before.token) continue;
    violations.push(`two lock holders overlapped: ${JSON.stringify([before, step])}`);
  }
  return violations;
}
