// The messages for failures of the operating system and of `fetch`: their cause, path and remedy.

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { readAuthority } from "../../src/tls/authority.ts";
import { run } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

test("restore names a directory that was passed in place of a file", async () => {
  const backups = temporaryDirectory();
  writeFileSync(join(backups, "shop.snapshot"), "");
  const { stderr } = await run(["restore", backups, "--data", join(backups, "d")], {});
  expect(stderr).toContain(`"${backups}" is a directory`);
});

test("an error of the operating system has its code once, its path and a remedy", async () => {
  const file = join(temporaryDirectory(), "file");
  writeFileSync(file, "");
  const { stderr } = await run(["backup", file], {});
  expect(stderr).toBe(
    `error: EEXIST: file already exists, mkdir '${file}'\n` +
      "  Use a different path, or move the existing file aside.\n",
  );
});

test("a failed read names its path", () => {
  const directory = temporaryDirectory();
  const files = { cert: join(directory, "ca.pem"), key: join(directory, "ca.key") };
  mkdirSync(files.key);
  expect(() => readAuthority(files)).toThrow(files.key);
});

test.each(["status", "doctor", "members list", "snapshot take", "snapshot save unused"])(
  "%s at a port without HTTP names the cause, and suspects the peer port",
  async (command) => {
    const cause = new Error("Response does not match the HTTP/1.1 protocol");
    cause.name = "HTTPParserError";
    const fetch = () => Promise.reject(new TypeError("fetch failed", { cause }));
    const argv = `${command} --endpoints 127.0.0.1:7101 --timeout-ms 50`.split(" ");
    const { stdout, stderr } = await inVirtualTime(() => run(argv, {}, { fetch }));
    expect(stdout + stderr).toContain(cause.message);
    expect(stdout + stderr).toContain("peer or client port");
  },
);

test("snapshot save names the cause of a transfer that breaks", async () => {
  const error = new TypeError("terminated", { cause: new Error("other side closed") });
  const body = () => new ReadableStream({ pull: (controller) => controller.error(error) });
  const headers = { "raft-index": "1", "content-length": "9" };
  const nodes = { "127.0.0.1:8101": { handle: () => new Response(body(), { headers }) } };
  const { stderr } = await run(["snapshot", "save", join(temporaryDirectory(), "saved")], nodes);
  expect(stderr).toContain("stopped after 0 of 9 bytes (other side closed).");
});

test("a suggested command quotes its path", async () => {
  const file = join(temporaryDirectory(), "old $data");
  writeFileSync(file, "");
  const { stderr } = await run(["archive", "list", file], {});
  expect(stderr).toContain(`quorate snapshot inspect '${file}'`);
});

const forgery = "a\n  \u2028FORGED";

test("an argument that an error quotes can't forge a line", async () => {
  const { stderr } = await run(["token", "create", "--role", "read", forgery], {});
  expect(stderr).toContain("a\\n  \\u2028FORGED");
});

test.each([["members"], ["status", "--endpoints"]])(
  "an argument of %s can't forge a line",
  async (...words) => {
    const { exitCode, stderr } = await run([...words, forgery], {});
    expect(exitCode).toBe(2);
    expect(stderr).not.toContain("FORGED");
  },
);
