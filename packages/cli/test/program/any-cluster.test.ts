// The command `quorate`, which has no state, and reads the variables of the application beside it.

import { expect, test } from "vitest";
import { runProgram } from "../support/run.ts";

const quorate = { name: "quorate", version: "1.0.0" };

test("it has the commands that operate a cluster, and none that start a node", async () => {
  const { stdout } = await runProgram(quorate, ["--help"]);
  const commands = stdout.match(/(?<=^ {2})[a-z]+/gm);
  const operations = ["status", "doctor", "backup", "restore", "recover", "jobs"];
  expect(commands).toEqual(expect.arrayContaining(operations));
  expect(commands).not.toContain("start");
});

test.each([
  [{}, "http://127.0.0.1:8101"],
  [{ QUORATE_ADMIN: "9000" }, "http://127.0.0.1:9000"],
  [{ QUORATE_ADMIN: "0.0.0.0:9000" }, "http://127.0.0.1:9000"],
  [{ QUORATE_ADMIN: "[::1]:9000" }, "http://[::1]:9000"],
  [{ QUORATE_ADMIN: "9000", QUORATE_ENDPOINTS: "db:1" }, "http://db:1"],
])("with %j, it connects to %s", async (env, endpoint) => {
  const fetch = () => Promise.reject(new Error("down"));
  const { stderr } = await runProgram(quorate, ["status"], { env, fetch });
  expect(stderr).toContain(`${endpoint} didn't respond`);
});

test.each([
  ["/missing/{id}", "/missing/a"],
  [":memory:", '":memory:" is not a directory'],
])("recover reads QUORATE_DATA=%s", async (data, message) => {
  const argv = ["recover", "--into", "new", "--id", "a"];
  const { stderr } = await runProgram(quorate, argv, { env: { QUORATE_DATA: data } });
  expect(stderr).toContain(message);
});
