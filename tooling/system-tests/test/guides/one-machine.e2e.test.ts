// The driver after the loss of its data. ../sqlite-tools/deploys.deep.test.ts has whole deploys.

import { rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { run, start } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { PRELOAD } from "../../src/sqlite-tools/install.ts";

const RESTORE = [process.execPath, join(root, "packages/cli/dist/bin.js"), "restore"] as const;

function program(options: string, call: string) {
  const open = `require("@quorate/better-sqlite3")(process.env.QUORATE_DATABASE, ${options})`;
  return [process.execPath, "--eval", `console.log(${open}.${call})`] as const;
}

test("a database that must exist is restored after its waiting program was killed", async () => {
  const env = {
    NODE_OPTIONS: PRELOAD,
    QUORATE_DATABASE: join(temporaryDirectory(), "shop.db"),
    QUORATE_DATA: join(temporaryDirectory(), "node"),
    QUORATE_ARCHIVE: temporaryDirectory(),
    QUORATE_ARCHIVE_KEY: "none",
  };
  const place = { cwd: import.meta.dirname, env };
  const read = program("{ fileMustExist: true }", `prepare("select a from t").get()`);
  await run(program("{}", `exec("create table t as select 'kept' as a")`), place);
  rmSync(env.QUORATE_DATA, { recursive: true });
  {
    await using waiting = start(read, place);
    await waiting.printed("quorate restore");
    await expect(run(RESTORE, place)).rejects.toThrow("in use");
  }
  rmSync(env.QUORATE_DATABASE);

  await run(RESTORE, place);

  expect(await run(read, place)).toContain("kept");
});
