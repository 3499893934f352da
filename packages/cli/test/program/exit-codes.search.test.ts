// The exit code of each command for each kind of failure. 4 means that a write may have happened.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { clientPath, clusterIdHeader, contentType } from "@quorate/client/protocol";
import { errorCatalogue, QuorateError } from "@quorate/contracts";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { encodeFailure, encodeResult } from "@quorate/state/protocol";
import { afterAll, describe, expect, test } from "vitest";
import type { CliIo } from "@quorate/cli/src/program/cli.ts";
import { inVirtualTime } from "@quorate/cli/test/support/virtual-time.ts";
import { startService } from "../../src/service.ts";
import { isCall, run } from "./run.ts";

type Fetch = NonNullable<CliIo["fetch"]>;

const directory = mkdtempSync(join(tmpdir(), "quorate-exit-"));
afterAll(() => rmSync(directory, { recursive: true }));

const writes = [
  "counter add a",
  "counter delete a",
  "register set a 1",
  "register cas a 1 2",
  "register delete a",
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
  "register list",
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

function failing(cause: Error): Fetch {
  return () => Promise.reject(new TypeError("fetch failed", { cause }));
}

function systemError(code: string, message = code): Fetch {
  return failing(Object.assign(new Error(message), { code }));
}

function responding(status: number, body: string): Fetch {
  return () => Promise.resolve(new Response(body, { status }));
}

/** Responds in the binary protocol of @quorate/client. */
function respondingWithBytes(bytes: Uint8Array): Fetch {
  const headers = { "content-type": contentType, [clusterIdHeader]: "5f0c2a9e41d7b386" };
  return () => Promise.resolve(new Response(new Uint8Array(bytes), { headers }));
}

/** Fails like a node: in the binary protocol at the path of clients, and with JSON elsewhere. */
function problem(status: number, code: string, extraDetails: object = {}): Fetch {
  const fields = { code, outcome: "none", retryable: false, ...extraDetails } as const;
  const binary = respondingWithBytes(
    encodeFailure(new QuorateError({ ...fields, message: "failed" })),
  );
  const json = responding(status, JSON.stringify(fields));
  return (url, init) => (url.endsWith(clientPath) ? binary : json)(url, init);
}

const position = { index: 1, term: 1, replayed: false };

/** Responds like a state that has rejected the call. */
function rejecting(code: string): Fetch {
  return respondingWithBytes(encodeResult({ type: "rejected", code, details: {}, ...position }));
}

/** Serves the query with which a client finds its cluster, so that only the write fails. */
function forWrites(fetch: Fetch): Fetch {
  const leader = respondingWithBytes(encodeResult({ type: "ok", value: null, ...position }));
  return (url, init) => (url.endsWith(clientPath) && !isCall(init) ? leader : fetch)(url, init);
}

const noLeader = problem(503, "QUORATE_NO_LEADER", { retryable: true });
const timedOut = problem(504, "QUORATE_PROPOSAL_TIMEOUT", { outcome: "unknown", retryable: true });

/** Like a real node, it needs a moment, and the request can be aborted in that time. */
const slowNoLeader: Fetch = async (url, init) => {
  await new Promise((resolve) => {
    setTimeout(resolve, 60);
  });
  init.signal?.throwIfAborted();
  return noLeader(url, init);
};

describe.each([
  ["a refused connection", systemError("ECONNREFUSED"), 6, 6],
  ["a failure of DNS", systemError("EAI_AGAIN"), 6, 6],
  ["a timeout while connecting", systemError("UND_ERR_CONNECT_TIMEOUT"), 6, 6],
  ["https:// at a plain port", systemError("ERR_SSL_WRONG_VERSION_NUMBER"), 6, 6],
  ["the same with --ca-file", systemError("EPROTO", "SSL routines:wrong version number"), 6, 6],
  ["a port that fetch rejects", failing(new Error("bad port")), 6, 6],
  ["a connection that breaks", systemError("ECONNRESET"), 6, 4],
  ["no leader", noLeader, 3, 3],
  ["a timeout of the node", timedOut, 1, 4],
  ["a timeout before the proposal", problem(504, "QUORATE_PROPOSAL_TIMEOUT"), 1, 1],
  ["a missing role", problem(403, "QUORATE_FORBIDDEN"), 1, 1],
  ["a proxy that rejects", responding(403, "<html>"), 1, 1],
  ["a proxy that lost its node", responding(502, "<html>"), 1, 4],
  ["another service", responding(200, "{}"), 1, 4],
] as const)("with %s", (_name, fetch, ofRead, ofWrite) => {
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
    const argv = ["register", "cas", "a", "1", "2", "--endpoints", "a:80,b:80"];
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
  ["tls show ~/missing", 2],
  ["tls show ~", 2],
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

test("a watch on a node that has never had a leader ends with 3", async () => {
  await using service = await startService({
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
