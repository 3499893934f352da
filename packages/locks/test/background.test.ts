// Background tasks of node-cron. They run in a real child process, so these tests use real time.

import { fileURLToPath } from "node:url";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { createTask } from "node-cron";
import { expect, onTestFinished, test } from "vitest";
import { locks } from "../src/index.ts";
import { coordinator } from "../src/schedulers/node-cron.ts";
import { name, startNodeCron } from "./support/schedulers.ts";

const file = fileURLToPath(new URL("fixtures/crashing-task.mjs", import.meta.url));
const pattern = "* * * * * *";

async function startLocks() {
  const transport = memoryNetwork().transport("a");
  const place = { id: "a", members: { a: "a" }, storage: memoryLogStorage(), transport };
  const node = await startNode({ cluster: "test", state: { locks: locks.state }, ...place });
  onTestFinished(() => node.close());
  await node.ready();
  return locks(node);
}

test("a run is interrupted when its process dies", async () => {
  const api = await startLocks();
  const options = { pattern, distributedLease: 3_600_000, startTimeout: 50_000 };
  const task = startNodeCron(api, { ...options, job: { onIncomplete: () => {} } }, file);
  await new Promise((resolve) => task.on("task:failed", resolve));
  await expect
    .poll(async () => (await api.listJobs()).jobs)
    .toMatchObject([{ state: "interrupted", lastRun: { status: "succeeded" } }]);
});

test.each([
  ["maxRandomDelay", { maxRandomDelay: 10 }, {}],
  ["maxAttempts", {}, { maxAttempts: 2 }],
])("%s is rejected", async (option, taskOptions, jobOptions) => {
  const runCoordinator = coordinator(await startLocks(), jobOptions);
  const task = createTask(pattern, file, {
    name,
    distributed: true,
    runCoordinator,
    ...taskOptions,
  });
  onTestFinished(() => task.destroy());
  const asking = runCoordinator.shouldRun(`${name}:${new Date().toISOString()}`, 1000);
  await expect(asking).rejects.toThrow(`can't use \`${option}\``);
});
