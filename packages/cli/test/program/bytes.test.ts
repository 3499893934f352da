// Arguments in which Node.js may have replaced bytes that weren't UTF-8.

import { expect, test } from "vitest";
import { run } from "../support/run.ts";

const create = ["token", "create", "app", "--role", "read", "--prefix", "M\uFFFDller/"];

test("U+FFFD is refused behind a package manager, which hides the original bytes", async () => {
  expect(await run(create, {}, { env: { npm_config_user_agent: "npm/11" } })).toMatchObject({
    exitCode: 2,
    stdout: "",
    stderr: expect.stringContaining("isn't valid UTF-8"),
  });
});

test.runIf(process.platform === "linux")("a U+FFFD that was really typed is accepted", async () => {
  expect(await run(create, {})).toMatchObject({ exitCode: 0 });
});
