// The choices of `pack-all` and `create-quorate`. The rehearsal installs their results.
import { root } from "@quorate/repo/workspace";
import { expect, test } from "vitest";
import { projectFolder } from "../src/own-project/project.ts";
import { select, withFiles, withPeers } from "../src/own-project/selection.ts";

test("production gets all that an added package needs, and other entries stay", () => {
  const project = {
    dependencies: { hono: "4" },
    peerDependencies: { valibot: "1" },
    devDependencies: { "@quorate/contracts": "file:old", "@quorate/memory": "file:old" },
  };
  const selection = select(project, ["@quorate/raft"]);
  const files = new Map([...selection.keys()].map((name) => [name, "new"]));
  expect(withFiles(project, selection, files)).toEqual({
    dependencies: {
      "@quorate/contracts": "file:new",
      "@quorate/core": "file:new",
      "@quorate/raft": "file:new",
      hono: "4",
    },
    peerDependencies: { valibot: "1" },
    devDependencies: { "@quorate/memory": "file:new" },
  });
});

test("the consumers of an adapter get ranges, rather than its files", () => {
  const generated = {
    dependencies: { ws: "8", "@quorate/memory": "file:old" },
    peerDependencies: { "@quorate/contracts": "^0.1.0" },
  };
  const adapter = withPeers(generated, ["@quorate/connection"]);
  const selection = select(adapter, ["@quorate/connection"]);
  const files = new Map([...selection.keys()].map((name) => [name, "new"]));
  const { devDependencies, ...forConsumers } = withFiles(adapter, selection, files);
  expect(forConsumers).toEqual({
    dependencies: { ws: "8" },
    peerDependencies: {
      "@quorate/connection": expect.stringMatching(/^\^\d/),
      "@quorate/contracts": "^0.1.0",
      "@quorate/memory": expect.stringMatching(/^\^\d/),
    },
  });
  expect(devDependencies).toEqual({
    "@quorate/connection": "file:new",
    "@quorate/contracts": "file:new",
    "@quorate/core": "file:new",
    "@quorate/memory": "file:new",
  });
});

test("an optional peer is left out", () => {
  expect(select({}, ["quorate"]).has("@quorate/archive-s3")).toBe(false);
});

test("a package that the clone lacks is rejected, in the command and in the project", () => {
  expect(() => select({}, ["raft"])).toThrow('no package called "raft"');
  expect(() => select({ dependencies: { "@quorate/gone": "1" } }, [])).toThrow("@quorate/gone");
});

test("a project may be beside the clone, but not inside it", () => {
  expect(projectFolder(`${root}-app`)).toBe(`${root}-app`);
  expect(() => projectFolder(root)).toThrow("inside the Quorate clone");
  expect(() => projectFolder(`${root}/packages/raft`)).toThrow("inside the Quorate clone");
});
