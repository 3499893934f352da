// Every command refuses paths and files that it would otherwise misread.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { runProgram, sampleProgram } from "../support/run.ts";

const token = join(temporaryDirectory(), "token");
writeFileSync(token, "\uFEFFtoken", "utf16le");

test.each<[string[], Record<string, string>, string]>([
  [["log", "show", "~/data"], {}, '`<directory>` starts with "~"'],
  [["status", "--token-file", '"token"'], {}, "`--token-file` starts or ends with a quote"],
  [["status"], { QUORATE_CA_FILE: "ca.pem\r" }, "`QUORATE_CA_FILE` contains a carriage return"],
  [["config", "check"], { QUORATE_CONFIG: "~/a.json" }, '`QUORATE_CONFIG` starts with "~"'],
  [["log", "show", "data/$(POD)"], {}, "`<directory>` contains a variable"],
  [["archive", "list", "s3://shop/${STAGE}"], {}, "contains a variable"],
  [["restore", "backup"], { QUORATE_DATA_DIR: "/data" }, "QUORATE_DATA_DIR is set"],
  [["status"], { QUORATE_ENDPOINT: "a:1" }, "rename it to QUORATE_ENDPOINTS"],
  [["config", "check", "a.json", "--config", "b.json"], {}, "two config files"],
  [["status"], { QUORATE_TOKEN_FILE: token }, "token file isn't UTF-8"],
  [["status"], { "\uFEFFQUORATE_TOKEN": "token" }, "byte order mark"],
])("%j with the variables %j is refused", async (argv, env, message) => {
  const { exitCode, stderr } = await runProgram(sampleProgram, argv, {
    env: { QUORATE_ENDPOINTS: "127.0.0.1:1", ...env },
  });
  expect(stderr).toContain(message);
  expect(exitCode).toBe(2);
});
