// Runs the smoke test under Jest as CommonJS, which is how NestJS projects run their tests.
const { mkdtempSync } = require("node:fs");
const { tryQuorate } = require("./trial.mjs");

test("runs inside Jest's sandbox", async () => {
  const result = await tryQuorate(mkdtempSync("data-"));
  process.stdout.write(`${result}\n`);
  expect(result).toContain("tea");
}, 60_000);
