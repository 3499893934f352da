// Commands whose first endpoint accepts requests, and never responds.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { crc32 } from "node:zlib";
import { FakeService } from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { pause } from "../../src/cluster/pause.ts";
import { type Nodes, run } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

const hung = { handle: () => new Promise<Response>(() => {}) };
const newPath = () => join(temporaryDirectory(), "saved");

function healthy(): FakeService {
  const service = new FakeService();
  const configuration = { voters: ["n1"], learners: [] };
  const position = { clusterId: "c1", index: 8, term: 2 };
  const snapshot = { ...position, configuration, sizeBytes: 5, checksum: crc32("state") };
  service.snapshot = { snapshot, chunks: () => Readable.from([Buffer.from("state")]) };
  return service;
}

/** Returns a node that handles only the requests for snapshots in a special way. */
function withSnapshots(handle: Nodes[string]["handle"]): Nodes[string] {
  const service = healthy();
  return {
    handle: (request) =>
      request.url.includes("/snapshot") ? handle(request) : service.handle(request),
  };
}

const stalling = withSnapshots(() => {
  const body = new ReadableStream({ start: (stream) => stream.enqueue(Buffer.from("stalled")) });
  return new Response(body, { headers: { "raft-index": "8", "content-length": "99" } });
});

function runLine(line: string, nodes: Nodes, path = newPath()) {
  const argv = line.split(" ").map((word) => (word === "PATH" ? path : word));
  return inVirtualTime(() => run(argv, nodes));
}

test.each([
  "backup PATH",
  "snapshot save PATH",
  "leader transfer",
  "leader transfer --timeout-ms 500",
  "members add n4 --peer h:1 --http h:2",
  "members prioritize n2 5",
  "members remove n2",
])("%s skips the endpoint, and names it", async (line) => {
  const ended = await runLine(line, { hung, "127.0.0.1:8101": healthy() });
  const stderr = "Warning: skipping http://hung because it isn't responding.\n";
  expect(ended).toMatchObject({ exitCode: 0, stderr });
});

test.each(["backup PATH", "snapshot take", "members remove n2"])(
  "%s without another endpoint ends as unreachable",
  async (line) => {
    const ended = await runLine(line, { hung });
    expect(ended.exitCode).toBe(6);
    expect(ended.stderr).toContain("http://hung neither responded nor refused the connection");
  },
);

test("snapshot take continues with the other nodes, and then fails", async () => {
  const ended = await runLine("snapshot take", { hung, "127.0.0.1:8101": healthy() });
  expect(ended).toMatchObject({
    exitCode: 6,
    stdout: expect.stringMatching(/^n1: took a snapshot/),
  });
});

test("a node behind a slow link is not skipped", async () => {
  const service = healthy();
  const slow = { handle: (request: Request) => pause(3000).then(() => service.handle(request)) };
  const ended = await runLine("leader transfer", { "127.0.0.1:8101": slow });
  expect(ended).toMatchObject({ exitCode: 0, stderr: "" });
});

test("a snapshot that takes minutes is awaited, with a notice", async () => {
  const service = healthy();
  const slow = withSnapshots((request) => pause(300_000).then(() => service.handle(request)));
  const ended = await runLine("backup PATH", { slow });
  const stderr = "waiting up to 600000 ms for a snapshot from http://slow\n";
  expect(ended).toMatchObject({ exitCode: 0, stderr });
});

test("a download that stalls starts again at the next node", async () => {
  const file = newPath();
  const ended = await runLine("snapshot save PATH", { stalling, next: healthy() }, file);
  expect(ended).toMatchObject({ exitCode: 0, stdout: expect.stringContaining("http://next") });
  expect(readFileSync(file, "utf8")).not.toContain("stalled");
});

test("a device receives no second snapshot after a download has stalled", async () => {
  const ended = await runLine("snapshot save /dev/null", { stalling, next: healthy() });
  expect(ended.exitCode).not.toBe(0);
  expect(ended.stderr).toContain("no data received for 20000 ms");
});
