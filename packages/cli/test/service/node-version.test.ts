// A version of Node.js that is too old is reported before a cluster node starts.
import { expect, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { nodeVersionProblem, requiredNode } from "../../src/service/node-version.ts";

test.each(["26.0.0", "100.0.0-pre"])("Node %s is accepted", (node) => {
  expect(nodeVersionProblem({ node })).toBeUndefined();
});

test.each(["24.16.0", "25.9.0"])("Node %s is too old, and the text names both versions", (node) => {
  expect(nodeVersionProblem({ node })).toBe(
    `running a node requires Node.js >=26, but this is Node.js ${node}`,
  );
});

test.each(["bun", "deno"])("%s is accepted, whichever Node.js version it reports", (name) => {
  expect(nodeVersionProblem({ node: "24.3.0", [name]: "1.0.0" })).toBeUndefined();
});

test("the manifest names the versions of Node", () => {
  expect(requiredNode).toBe(manifest.engines.node);
  expect(nodeVersionProblem(process.versions)).toBeUndefined();
});
