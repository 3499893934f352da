// The service runs as a bundle, but the other tests run its sources.

import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { expect, test } from "vitest";

test("the bundler keeps the check of a name's encoding", async () => {
  const names = "../../src/http/requests/names.ts";
  const input = fileURLToPath(new URL(names, import.meta.url));
  const { output } = await build({ input, external: (id) => id !== input, write: false });
  expect(output[0].code).toContain("decodeURIComponent(");
  expect(output[0].code).toContain("not valid percent-encoded UTF-8");
});
