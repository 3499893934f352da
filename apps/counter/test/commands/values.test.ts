// The sources of a register's value: an argument, a file, and standard input.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test, vi } from "vitest";
import { oneNode, run } from "../support/run.ts";

function fileWith(content: string | Uint8Array): string {
  const file = join(temporaryDirectory(), "value");
  writeFileSync(file, content);
  return file;
}

test.each([
  [["set", "k", "-----BEGIN KEY-----\nabc"], "-----BEGIN KEY-----\nabc"],
  [["set", "k", "-Value"], "-Value"],
  [["set", "--ttl-ms", "5000", "k", "-old", "--if-absent", "-otext"], "-old"],
  [["set", "-1", "-5"], -5],
  [["set", "k", "--", "--string"], "--string"],
  [["set", "k", "-", "--string"], "-"],
  [["set", "k", "[INFO] ready", "--string"], "[INFO] ready"],
  [["cas", "--if-absent", "k", "-Xmx1g"], "-Xmx1g"],
])("register %j stores %j", async (words, value) => {
  const ended = await run(["register", ...words], oneNode().nodes);
  expect(ended).toEqual({ exitCode: 0, stdout: `${JSON.stringify(value)}\n`, stderr: "" });
});

test.each([
  [["k", "--if-absnt"], "unknown option"],
  [["k", "v", "-x"], "unknown option"],
  [["-x", "k"], "unknown option"],
  [["k", "v", "w"], "too many arguments"],
  [["k", "v", "--idempotency-key"], "argument missing"],
  [["k", '{"a": 1,}'], "starts like JSON"],
  [["k", " [1, 2"], "--string"],
  [["k", '"unfinished'], "starts like JSON"],
  [["k", "12.000000000000000345"], "would be stored as 12."],
  [["k", "1e999"], "would be stored as Infinity"],
  [["k", "v", "--if-match", "1.00000000000000001"], "Expected an integer"],
  [["k"], "missing VALUE"],
  [["k", "-"], "--file -"],
  [["k", "v", "--file", "f"], "can't be used together"],
  [["k", "--file", "missing.json"], `can't read "missing.json"`],
])("register set %j is a usage error: %s", async (words, message) => {
  const { service, nodes } = oneNode();
  const ended = await run(["register", "set", ...words], nodes);
  expect(ended).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(message) });
  expect(service.proposals).toBe(0);
});

test.each([
  ['{"limit": 10}\n', { limit: 10 }],
  ["- a line\n", "- a line\n"],
])("a file with %j is stored as %j", async (content, value) => {
  const ended = await run(["register", "set", "k", "--file", fileWith(content)], oneNode().nodes);
  expect(JSON.parse(ended.stdout)).toEqual(value);
});

test.each([
  ["is empty", new Uint8Array()],
  ["isn't valid UTF-8", Uint8Array.of(0xff)],
  ["exceeds the limit of 1048576 bytes", new Uint8Array(1024 * 1024 + 1)],
])("a file that %s is a usage error", async (message, content) => {
  const ended = await run(["register", "set", "k", "--file", fileWith(content)], oneNode().nodes);
  expect(ended).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(message) });
});

test("--file - reads standard input", async () => {
  const input = Readable.from([Buffer.from("[1,"), Buffer.from("2]")]);
  using stdin = vi.spyOn(process, "stdin", "get");
  stdin.mockReturnValue(input as typeof process.stdin);
  const ended = await run(["register", "set", "k", "--file", "-"], oneNode().nodes);
  expect(ended.stdout).toBe("[1,2]\n");
});
