// The exit code of each command for each kind of failure. 4 means that a write may have happened.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { errorCatalogue, QuorateError } from "@quorate/contracts";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import {
  failures,
  type Fetch,
  forWrites,
  noLeader,
  problem,
  rejecting,
  responding,
  timedOut,
} from "../support/failures.ts";
import { run } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

const directory = temporaryDirectory();

const writes = [
  "counter add a",
  "leader transfer",
  "members add n4 --http a:1",
  "members remove n2",
  "members promote n2",
  "members readmit n2",
];
/** The commands that fail before they have sent a change. */
const reads = [
  "counter add a",
  "counter get a",
  "members list",
  "members wait",
  "members replace n2 n4 --http a:1",
  "lock a -- true",
  "locks show a",
  "locks release a",
  "jobs show a",
  "jobs reset a",
  "snapshot take",
  "snapshot save ~/file",
  "backup ~/backups",
];

async function exitCodeOf(line: string, fetch: Fetch, endpoints = "a:80"): Promise<number> {
  const words = line.split(" ").map((word) => word.replace("~", directory));
  const argv = ["--timeout-ms", "100", "--endpoints", endpoints, ...words];
  const { exitCode } = await inVirtualTime(() => run(argv, {}, { fetch }));
  return exitCode;
}

/** Like a real node, it needs a moment, and the request can be aborted in that time. */
const slowNoLeader: Fetch = async (url, init) => {
  await new Promise((resolve) => {
    setTimeout(resolve, 60);
  });
  init.signal?.throwIfAborted();
  return noLeader(url, init);
};

describe.each(failures)("with %s", (_name, fetch, ofRead, ofWrite) => {
  test.each(reads)(`%s ends with ${ofRead}`, async (line) => {
    expect(await exitCodeOf(line, fetch)).toBe(ofRead);
  });

  test.each(writes)(`%s ends with ${ofWrite}`, async (line) => {
    expect(await exitCodeOf(line, forWrites(fetch))).toBe(ofWrite);
  });
});

test.each(["counter add a", "members remove n2"])(
  "%s gives its last attempt the time for a response",
  async (line) => {
    // A single deadline could fall into a pause between two attempts, and prove nothing.
    for (const timeoutMs of ["400", "440", "480", "520", "560", "600"]) {
      const argv = ["--timeout-ms", timeoutMs, "--endpoints", "a:80", ...line.split(" ")];
      const ended = await inVirtualTime(() => run(argv, {}, { fetch: forWrites(slowNoLeader) }));
      expect(ended.exitCode).toBe(3);
    }
  },
);

test.each([...reads, ...writes, "status", "doctor", "leader show"])(
  "%s with an endpoint that is not HTTP ends with 2",
  async (line) => {
    expect(await exitCodeOf(line, noLeader, "tcp://a:80")).toBe(2);
  },
);

test.each(["status", "doctor", "leader show"])(
  "%s finds no node in another service",
  async (line) => {
    expect(await exitCodeOf(line, responding(200, "{}"))).toBe(6);
  },
);

test.each([
  [problem(403, "QUORATE_FORBIDDEN"), 4],
  [problem(500, "QUORATE_COMMAND_FAILED", { reason: "onRestore" }), 4],
  [rejecting("QUORATE_STATE_FULL"), 1],
  [responding(404, "<html>"), 4],
  [rejecting("QUORATE_PRECONDITION"), 5],
  [rejecting("QUORATE_COUNTER_RANGE"), 1],
])(
  "only a response of the state ends the doubt about an earlier attempt (%#)",
  async (last, code) => {
    const fetch: Fetch = (url, init) => (url.includes("//a") ? timedOut : last)(url, init);
    const argv = ["counter", "add", "a", "--endpoints", "a:80,b:80"];
    expect((await run(argv, {}, { fetch: forWrites(fetch) })).exitCode).toBe(code);
  },
);

test("no error of a start ends with 4, or reports an unknown outcome", async () => {
  for (const code of Object.keys(errorCatalogue)) {
    const error = new QuorateError({ code, message: "failed", outcome: "unknown" });
    const startNode = () => Promise.reject(error);
    const { exitCode, stdout } = await run(["-o", "json", "start"], {}, { startNode });
    expect({ code, exitCode }).not.toMatchObject({ exitCode: 4 });
    expect(JSON.parse(stdout).error.outcome).toBe("none");
  }
});

test.each([
  ["log show ~/missing", 2],
  ["snapshot inspect ~/missing", 2],
  ["restore ~/missing --data ~/new --cluster a --id a", 2],
  ["restore ~/text --data ~/text --cluster a --id a", 2],
  ["restore ~/text --data ~/new --cluster a --id a", 1],
  ["token create a --role read --save ~/missing/token", 1],
])("%s ends with %i", async (line, code) => {
  writeFileSync(join(directory, "text"), "text");
  expect(await exitCodeOf(line, noLeader)).toBe(code);
});
