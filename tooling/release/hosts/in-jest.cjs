// A test for Jest in CommonJS, as NestJS projects have them.
const { mkdtempSync } = require("node:fs");
const { tryQuorate } = require("./trial.mjs");

test("runs in the sandbox of Jest", async () => {
  const result = await tryQuorate(mkdtempSync("data-"));
  process.stdout.write(`${result}\n`);
  expect(result).toContain("tea");
}, 60_000);
