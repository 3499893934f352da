// The exit code of a process that ends because its node has failed.

import { expect, test } from "vitest";
import { newProject } from "./processes.ts";

const replace = "await node.close(); await (await start({ state: {} })).close();";

test.for([
  { program: "ignores the failure", worker: false, ending: "", exitCode: 1 },
  { program: "ignores the failure of a worker", worker: true, ending: "", exitCode: 1 },
  { program: "closes the node", worker: false, ending: "await node.close();", exitCode: 1 },
  { program: "replaces the node", worker: false, ending: replace, exitCode: 0 },
  { program: "sets its own code", worker: false, ending: "process.exitCode = 7;", exitCode: 7 },
])("a program that $program exits with $exitCode", async ({ worker, ending, exitCode }) => {
  const project = newProject(`
    import { QuorateError, start } from "quorate";
    const node = await start({ state: {}, worker: ${worker} });
    await node.ready();
    node.raft.fail(new QuorateError({ code: "QUORATE_STORAGE_FAILED", message: "no disk" }));
    ${ending}
    console.log("the last line");
  `);
  expect(await project.launch().exitCode).toBe(exitCode);
  expect(project.lines).toContain("the last line");
});
