// `restore` checks its source, and the addresses that it would store in the log of the new cluster.

import { expect, test } from "vitest";
import { run } from "../support/run.ts";

const restore = [
  ..."restore missing.snapshot --data missing".split(" "),
  ..."--cluster new --id n1 --http 10.0.0.1:8101".split(" "),
];

test.each([
  ["--peer", "7101"],
  ["--client", "tcp://10.0.0.1:8201"],
  ["--client", "10.0.0.1:82010"],
])("%s %s is a usage error that names the flag", async (flag, address) => {
  const { exitCode, stderr } = await run([...restore, flag, address], {});
  expect(stderr).toContain(`"${address}" is not a valid address for \`${flag}\``);
  expect(exitCode).toBe(2);
});

test.each(["restore --data missing", "archive list", "archive verify"])(
  "%s reads QUORATE_ARCHIVE unless it has an argument",
  async (line) => {
    const argv = line.split(" ");
    const env = { QUORATE_ARCHIVE: "/missing/variable" };
    expect((await run(argv, {}, { env })).stderr).toContain("/missing/variable");
    expect((await run([...argv, "/missing/own"], {}, { env })).stderr).toContain("/missing/own");
    expect((await run(argv, {})).stderr).toContain("set QUORATE_ARCHIVE");
  },
);
