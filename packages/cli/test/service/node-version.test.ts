// A version of Node.js that is too old is reported before a cluster node starts.
import { expect, test } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { nodeVersionProblem, requiredNode } from "../../src/service/node-version.ts";

test("a Node that is as new as the manifest requires is accepted", () => {
  expect(nodeVersionProblem("22.13.0", ">=22.13")).toBeUndefined();
  expect(nodeVersionProblem("26.0.1", ">=22.13")).toBeUndefined();
});

test.each(["20.20.2", "22.12.9"])(
  "Node %s is too old, and the text names both versions",
  (found) => {
    expect(nodeVersionProblem(found, ">=22.13")).toBe(
      `running a node requires Node.js >=22.13, but this is Node.js ${found}`,
    );
  },
);

test("the manifest names the versions of Node", () => {
  expect(requiredNode).toBe(manifest.engines.node);
  expect(nodeVersionProblem(process.versions.node)).toBeUndefined();
});
