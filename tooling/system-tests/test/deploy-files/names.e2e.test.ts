// Without a host name, a node is called by its container's id, which changes with each container.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

test.each([
  ["deploy/compose", ["n1", "n2", "n3"]],
  ["packages/create-quorate/templates/app", ["a", "b", "c"]],
])("the nodes in %s have the names of their services", (folder, services) => {
  const file = join(import.meta.dirname, "../../../..", folder, "compose.yaml");
  expect(readFileSync(file, "utf8").match(/(?<=hostname: )\w+/g)).toEqual(services);
});
