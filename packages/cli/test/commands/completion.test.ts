// The candidates that the scripts of quorate completion get.

import { expect, test } from "vitest";
import { run } from "../support/run.ts";

test.each([
  ["cou", ["counter"]],
  ["comp", ["completion"]],
  ["completion ", ["bash", "zsh", "fish"]],
  ["-o json counter a", ["add"]],
  ["--endpoints log counter a", ["add"]],
  ["counter get hits --cons", ["--consistency"]],
  ["counter get hits --consistency l", ["linearizable", "lease"]],
  ["start --storage = s", ["sqlite"]],
  ["start --config ", []],
  ["snapshot save ", []],
])("quorate %s is completed by %j", async (line, words) => {
  const { stdout } = await run(["complete", "--", ...line.split(" ")], {});
  expect([...(stdout.match(/^\S+/gm) ?? [])]).toEqual(words);
});
