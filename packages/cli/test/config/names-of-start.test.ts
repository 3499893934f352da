// The options of `start` have the same names and defaults in the file, as flags and as variables.

import { Command } from "commander";
import { expect, test } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { configOptions, override } from "../../src/config/flags.ts";

const shared = { peers: ["127.0.0.1:7101", "127.0.0.1:7102", "127.0.0.1:7103"], data: "data" };

function flagsOf(line: string) {
  const command = new Command();
  for (const option of configOptions()) command.addOption(option);
  return command.parse(line.split(" "), { from: "user" }).opts();
}

test.each([
  ["keys", { listen: 7102, admin: 8102 }, {}, {}],
  ["variables", {}, { QUORATE_LISTEN: "7102", QUORATE_ADMIN: "127.0.0.1:8102" }, {}],
  ["flags", { admin: 1 }, { QUORATE_LISTEN: "2" }, flagsOf("--listen 7102 --admin 8102")],
])("listen and admin work as %s", (_source, file, env, flags) => {
  expect(checkConfig(override({ ...shared, ...file }, env, flags), "test")).toMatchObject({
    config: {
      cluster: "quorate",
      listen: { peer: { host: "127.0.0.1", port: 7102 }, http: { host: "127.0.0.1", port: 8102 } },
    },
    warnings: [],
  });
});
