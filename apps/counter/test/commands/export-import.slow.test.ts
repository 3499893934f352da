// `export` and `import`: what survives a round trip, which files are accepted, and what happens
// when either of them fails halfway.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { type CliIo, type Fetch, inVirtualTime } from "@quorate/cli/fixtures";
import { QuorateError } from "@quorate/contracts";
import { hashToken } from "@quorate/server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { type JsonValue, type ServiceOptions, startService } from "../../src/index.ts";
import { MemoryCluster } from "../support/memory-cluster.ts";
import { oneNode, run } from "../support/run.ts";

vi.setConfig({ testTimeout: 60_000 });

async function start(options: Partial<ServiceOptions> = {}) {
  const service = await startService({ data: ":memory:", http: 0, onEvent() {}, ...options });
  onTestFinished(() => service.close());
  await service.node.ready();
  const url = service.url ?? "";
  const quorate = (argv: readonly string[], io: Partial<CliIo> = {}) =>
    run([...argv, "--endpoints", url], {}, { fetch: globalThis.fetch, ...io });
  const { call, read } = service.node;
  return { url, call, read, quorate };
}

function fileWith(content: string | Uint8Array): string {
  const file = join(temporaryDirectory(), "export.jsonl");
  writeFileSync(file, content);
  return file;
}

/** Lines for the counters `c00000`, `c00001` and so on. */
function counterLines(count: number): string {
  const lineOf = (value: number) =>
    `{"name":"c${String(value).padStart(5, "0")}","value":${value}}\n`;
  return Array.from({ length: count }, (_, value) => lineOf(value)).join("");
}

function mentions({ body }: RequestInit, text: string): boolean {
  return body instanceof Uint8Array && Buffer.from(body).includes(text);
}

describe("a round trip", () => {
  test("keeps every key and value exactly, and can be repeated", async () => {
    const [from, to] = [await start(), await start()];
    const registers: [string, JsonValue][] = [
      ["large", "x".repeat(1_100_000)],
      ["escapes", ["\u0001".repeat(1_000_000), 2 ** 60]],
      ["empty lists", Array.from({ length: 200_000 }, () => [])],
      ["deep", JSON.parse(`${'{"a":'.repeat(100)}1${"}".repeat(100)}`)],
      ["__proto__", JSON.parse('{"__proto__":{"name":1},"error":{}}')],
      ["\uFEFF \u2028\u0085\r\n\0😀\uFFFD ", "\uFEFF\u2028\u2029\0\u007F"],
      ["numbers", [0.1 + 0.2, 1e21, -(2 ** 53), 5e-324, Number.MAX_VALUE]],
      ["é".repeat(128), null],
    ];
    for (const [key, value] of registers) await from.call.registers.set({ key, value });
    await from.call.counters.set({ name: "large", value: Number.MAX_SAFE_INTEGER });
    await from.call.counters.set({ name: "__proto__", value: 0 });

    const { stdout } = await from.quorate(["export"]);
    const file = fileWith(stdout);
    const imports = [await to.quorate(["import", file]), await to.quorate(["import", file])];

    const summary = { exitCode: 0, stdout: "imported 2 counters and 8 registers\n", stderr: "" };
    expect(imports).toEqual([summary, summary]);
    expect(stdout).not.toMatch(/[\u2028\u2029\u0085]/);
    expect(await to.read.counters.list()).toEqual(await from.read.counters.list());
    for (const [key, value] of registers) {
      const copy = await to.read.registers.get(key);
      const isSame = JSON.stringify(copy?.value) === JSON.stringify(value);
      expect({ key, isSame }).toEqual({ key, isSame: true });
    }
  });

  test("keeps a value that only fits in a request as JSON", async () => {
    const [from, to] = [await start(), await start()];
    const key = "fractions/%\0";
    const body = JSON.stringify({ value: Array.from({ length: 262_141 }, () => 0.5) });
    const init = { method: "PUT", headers: { "content-type": "application/json" }, body };
    await fetch(`${from.url}/v1/registers/${encodeURIComponent(key)}`, init);

    const { stdout } = await from.quorate(["export"]);

    expect(await to.quorate(["import", fileWith(stdout)])).toMatchObject({ stderr: "" });
    expect((await to.read.registers.get(key))?.value).toHaveLength(262_141);
  });

  test("keeps TTLs, and clears those that the file doesn't have", async () => {
    const [from, to] = [await start(), await start()];
    await from.call.counters.set({ name: "a", value: 1, ttlMs: 6_000_000 });
    await from.call.registers.set({ key: "a", value: 1, ttlMs: 9_000_000 });
    await from.call.counters.set({ name: "b", value: 1 });
    await to.call.counters.set({ name: "b", value: 7, ttlMs: 600_000 });

    await to.quorate(["import", fileWith((await from.quorate(["export"])).stdout)]);

    expect((await to.read.counters.inspect("a"))?.remainingMs).toBeCloseTo(6_000_000, -6);
    expect((await to.read.registers.inspect("a"))?.remainingMs).toBeCloseTo(9_000_000, -6);
    expect(await to.read.counters.inspect("b")).toEqual({ value: 1 });
  });

  test.each(["counter", "register"])("can start from `%s list -o json`", async (noun) => {
    const [from, to] = [await start(), await start()];
    await from.quorate([noun, "set", "a", "5"]);

    const { stdout } = await from.quorate([noun, "list", "-o", "json"]);
    await to.quorate(["import", fileWith(stdout)]);

    expect(await to.quorate([noun, "list"])).toMatchObject({ stdout: "a\t5\n" });
  });

  test("works with a token that's limited to the prefix, and only within it", async () => {
    const prefixes = ["shop/"];
    const tokens = [{ name: "shop", role: "write", hash: hashToken("shop"), prefixes }] as const;
    const { call, read, quorate } = await start({ access: { tokens } });
    const io = { env: { QUORATE_TOKEN: "shop" } };
    await call.counters.set({ name: "shop/a", value: 1 });
    await call.counters.set({ name: "bank/a", value: 2 });

    const { stdout } = await quorate(["export", "shop/"], io);
    const outside = await quorate(["import", fileWith(`${stdout}{"name":"bank/a","value":9}`)], io);

    expect(stdout).toBe('{"name":"shop/a","value":1}\n');
    expect(await quorate(["import", fileWith(stdout)], io)).toMatchObject({ exitCode: 0 });
    expect(await quorate(["export"], io)).toMatchObject({ exitCode: 1, stdout: "" });
    expect(outside).toMatchObject({ exitCode: 1, stderr: expect.stringContaining("lines 1 to 2") });
    expect(await read.counters.get("bank/a")).toBe(2);
  });

  test("only shows progress on a terminal, and keeps it out of stdout", async () => {
    const { quorate } = await start();
    const file = fileWith(counterLines(1500));

    const imported = await quorate(["import", file, "-o", "json"], { showsProgress: true });
    const exported = await quorate(["export"], { showsProgress: true });

    expect(JSON.parse(imported.stdout)).toEqual({ counters: 1500, registers: 0, expired: 0 });
    expect(imported.stderr).toMatch(/imported 1000 counters.*\r.*1500 counters and 0 registers\n$/);
    expect(exported.stderr).toMatch(
      /exported 1000 counters.*\r.*1500 counters and 0 registers\n$/s,
    );
    expect(await quorate(["export", "-o", "json"])).toEqual({ ...exported, stderr: "" });
    expect(exported.stdout).toBe(counterLines(1500));
  });
});

describe("import", () => {
  const first = '{"name":"a","value":1}';
  const second = '{"key":"b","value":"é\u2028"}';

  test.each([
    ["byte order marks", `\uFEFF${first}\n\uFEFF${second}\n`],
    ["CRLF", `${first}\r\n${second}\r\n`],
    ["blank lines", `\n${first}\n \t\r\n\n${second}\n\n`],
    ["no final newline", `${first}\n${second}`],
    ["null for a missing TTL", `{"name":"a","value":1,"remainingMs":null}\n${second}`],
  ])("reads %s, however the input is split", async (_name, content) => {
    const { quorate } = await start();
    const input = Readable.from(Array.from(Buffer.from(content), (byte) => Buffer.of(byte)));
    using stdin = vi.spyOn(process, "stdin", "get");
    stdin.mockReturnValue(input as typeof process.stdin);

    expect(await quorate(["import", "-"])).toMatchObject({ exitCode: 0 });

    const { stdout } = await quorate(["export"]);
    expect(stdout).toBe(`${first}\n{"key":"b","value":"é\\u2028"}\n`);
  });

  test.each([
    ["starts like JSON but isn't valid", '{"key":"b","val'],
    ["isn't a JSON object", `[${second}]`],
    ["isn't UTF-8", Buffer.from('{"key":"é","value":1}', "latin1")],
    ["isn't UTF-8", Buffer.from(`\uFEFF${second}`, "utf16le")],
    ["would be stored as 9007199254740992", '{"key":"b","value":9007199254740993}'],
    ["would be stored as Infinity", '{"key":"b","value":[1e999]}'],
    ['"value": must be an integer', '{"name":"b","value":"1"}'],
    ['"value": required field is missing', '{"key":"b"}'],
    ['"ttl": unknown field', '{"key":"b","value":1,"ttl":5}'],
    ['"key": unknown field', '{"name":"b","key":"b","value":1}'],
    ['"key": must be a string of 1 to 256', '{"key":"","value":1}'],
    ['"remainingMs": must be', '{"key":"b","value":1,"remainingMs":-1}'],
    ["lone surrogate", '{"key":"b","value":"\\ud800"}'],
    ["at most 100 levels", `{"key":"b","value":${"[".repeat(101)}${"]".repeat(101)}}`],
    ["longer than 8388608 bytes", " ".repeat(9_000_000)],
    ["file is incomplete", '{"error":{"code":"QUORATE_UNREACHABLE"}}'],
  ])("stops at a line with the problem: %s", async (problem, line) => {
    const { quorate } = await start();
    const parts = [`${first}\n\n`, line, `\n${second}\n`].map((part) => Buffer.from(part));

    const { exitCode, stderr } = await quorate(["import", fileWith(Buffer.concat(parts))]);

    expect(exitCode).toBe(4);
    expect(stderr).toContain("can't import line 3 of");
    expect(stderr).toContain(problem);
    expect(stderr).toContain("Imported 1 counter and 0 registers, including everything before");
    expect(await quorate(["export"])).toMatchObject({ stdout: `${first}\n` });
  });

  test("exits with 2 if it can't read anything", async () => {
    const { quorate } = await start();

    const invalid = await quorate(["import", fileWith("a\t1\n"), "-o", "json"]);
    const missing = await quorate(["import", "missing.jsonl"]);

    expect([invalid.exitCode, missing.exitCode]).toEqual([2, 2]);
    expect(JSON.parse(invalid.stdout).error).toMatchObject({
      outcome: "none",
      details: { line: 1 },
    });
    expect(missing.stderr).toContain(`can't read "missing.jsonl"`);
  });

  test("skips an expired record, and leaves its key alone", async () => {
    const { call, read, quorate } = await start();
    await call.registers.set({ key: "a", value: "live" });
    const file = fileWith('{"key":"a","value":1,"revision":1,"ttlMs":600000,"remainingMs":0}');

    expect((await quorate(["import", file])).stdout).toContain("skipped 1 expired record\n");
    expect(await read.registers.get("a")).toMatchObject({ value: "live" });
  });

  test("gives a repeated key its last value, even if a later batch could overtake", async () => {
    const { read, quorate } = await start();
    const file = fileWith(`${counterLines(3000)}{"name":"c01000","value":-1}\n`);
    const overtaken = Promise.withResolvers<undefined>();
    // The second batch is held back until the third has been applied.
    const slowFetch: Fetch = async (url, init) => {
      if (mentions(init, "c01001")) await overtaken.promise;
      const response = await fetch(url, init);
      if (mentions(init, "c02001")) overtaken.resolve(undefined);
      return response;
    };

    expect(await quorate(["import", file], { fetch: slowFetch })).toMatchObject({ exitCode: 0 });
    expect(await read.counters.get("c01000")).toBe(-1);
  });

  test("says how far it got when the state is full", async () => {
    const { quorate } = await start({ stateLimits: { maxStateBytes: 1024 * 1024 } });

    const ended = await quorate(["import", fileWith(counterLines(90_000)), "-o", "json"]);

    const { code, details } = JSON.parse(ended.stdout).error;
    expect([ended.exitCode, code]).toEqual([4, "QUORATE_STATE_FULL"]);
    const { stdout } = await quorate(["export"]);
    expect(stdout.startsWith(counterLines(details.line - 1))).toBe(true);
    expect(stdout.trimEnd().split("\n")).toHaveLength(details.counters);
  });

  test.each([
    { limitedMs: 60_000, exitCode: 0 },
    { limitedMs: 600_000, exitCode: 1 },
  ])("exits with $exitCode if it's throttled for $limitedMs ms", async (expected) => {
    const { service, nodes } = oneNode();
    service.failure = new QuorateError({ code: "QUORATE_RATE_LIMITED", message: "slow down" });
    using stdin = vi.spyOn(process, "stdin", "get");
    stdin.mockReturnValue(Readable.from([Buffer.from(first)]) as typeof process.stdin);

    const { exitCode } = await inVirtualTime(() => {
      setTimeout(() => (service.failure = undefined), expected.limitedMs);
      return run(["import", "-"], nodes);
    });

    expect(exitCode).toBe(expected.exitCode);
  });
});

describe("export", () => {
  test("fails if it can't read a later page", async () => {
    const { quorate } = await start();
    await quorate(["import", fileWith(counterLines(1500))]);
    const failingFetch: Fetch = async (url, init) =>
      mentions(init, "c00999") ? new Response("<html>", { status: 403 }) : fetch(url, init);

    const ended = await quorate(["export"], { fetch: failingFetch });

    expect(ended.exitCode).toBe(1);
    expect(ended.stderr).toContain("the export is incomplete, with only 1000 counters");
  });

  test("waits for its reader, and stops if the reader has left", async () => {
    const { quorate } = await start();
    await quorate(["import", fileWith(counterLines(2500))]);
    const reader = new AbortController();
    const flush = () => new Promise(setImmediate).then(() => reader.abort());

    const ended = await quorate(["export"], { flush, readerLeft: reader.signal });

    expect(ended).toEqual({ exitCode: 0, stdout: counterLines(1000), stderr: "" });
  });
});

test("both commands carry on through a failover", async () => {
  await using cluster = await MemoryCluster.start(5, { diskStallMs: 600_000 });
  /** Stops the leader after it has handled a request that mentions `key`, and loses the response. */
  const failingAt = (key: string): Partial<CliIo> => {
    let hasFailed = false;
    const fetch: Fetch = async (url, init) => {
      const response = await cluster.fetch(url, init);
      if (hasFailed || !mentions(init, key)) return response;
      hasFailed = true;
      await cluster.stopNode(await cluster.leader());
      throw Object.assign(new TypeError("fetch failed"), { code: "ECONNRESET" });
    };
    return { fetch, env: { QUORATE_ENDPOINTS: cluster.ids.map((id) => `${id}.test`).join(",") } };
  };

  const imported = await run(["import", fileWith(counterLines(5000))], {}, failingAt("c02000"));
  const exported = await run(["export"], {}, failingAt("c01999"));

  expect(imported).toMatchObject({ exitCode: 0, stdout: expect.stringContaining("5000 counters") });
  expect(exported).toEqual({ exitCode: 0, stdout: counterLines(5000), stderr: "" });
});
