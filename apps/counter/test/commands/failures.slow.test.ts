// The exit codes of the commands for counters and registers, for each kind of failure.

import { failures, type Fetch, forWrites, inVirtualTime } from "@quorate/cli/fixtures";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { describe, expect, test } from "vitest";
import { startService } from "../../src/service.ts";
import { run } from "../support/run.ts";

const writes = [
  "counter add a",
  "counter delete a",
  "register set a 1",
  "register cas a 1 2",
  "register delete a",
  "register delete-prefix a",
];
/** The commands that fail before they have sent a change. */
const reads = ["counter add a", "counter get a", "register list"];

async function exitCodeOf(line: string, fetch: Fetch, endpoints = "a:80"): Promise<number> {
  const words = line.split(" ");
  const argv = ["--timeout-ms", "100", "--endpoints", endpoints, ...words];
  const { exitCode } = await inVirtualTime(() => run(argv, {}, { fetch }));
  return exitCode;
}

describe.each(failures)("with %s", (_name, fetch, ofRead, ofWrite) => {
  test.each(reads)(`%s ends with ${ofRead}`, async (line) => {
    expect(await exitCodeOf(line, fetch)).toBe(ofRead);
  });

  test.each(writes)(`%s ends with ${ofWrite}`, async (line) => {
    expect(await exitCodeOf(line, forWrites(fetch))).toBe(ofWrite);
  });
});

test.each([...reads, ...writes])(
  "%s with an endpoint that is not HTTP ends with 2",
  async (line) => {
    expect(await exitCodeOf(line, globalThis.fetch, "tcp://a:80")).toBe(2);
  },
);

test("a watch on a node that has never had a leader ends with 3", async () => {
  await using service = await startService({
    access: "open",
    cluster: "alone",
    id: "a",
    members: { a: "a", b: "b" },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("a"),
    onEvent: () => {},
  });
  const fetch: Fetch = async (url, init) => service.handle(new Request(url, init));
  expect(await exitCodeOf("counter watch", fetch)).toBe(3);
});
