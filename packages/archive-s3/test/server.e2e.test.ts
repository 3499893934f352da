// The adapter against a real S3 server.

import { Readable } from "node:stream";
import { archiveConformance } from "@quorate/conformance";
import { run } from "@quorate/testkit/processes";
import { S3Server, s3Credentials, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { s3Archive } from "../src/index.ts";

Object.assign(process.env, s3Credentials);
let server: S3Server;
beforeEach(skipWithoutS3Server);
beforeEach(async () => {
  server ??= await S3Server.start();
  server.isAway = false;
});
afterAll(() => server?.[Symbol.asyncDispose]());

const open = (prefix: string) => s3Archive(server.urlOf(prefix));

archiveConformance(
  { describe, test },
  {
    name: "s3Archive",
    newLocation: () => server.urlOf(crypto.randomUUID()),
    open: s3Archive,
    module: new URL("../dist/index.js", import.meta.url),
    // Each child process loads the SDK, which takes a second.
    maxFaults: 4,
    openDenied() {
      const credentials = { accessKeyId: s3Credentials.AWS_ACCESS_KEY_ID, secretAccessKey: "no" };
      return s3Archive({ bucket: "shop", endpoint: server.endpoint, credentials });
    },
    openUnreachable() {
      server.isAway = true;
      return open("away");
    },
    largeBytes: 17 * 2 ** 20,
  },
);

test("an archive does not see a prefix that begins like its own", async () => {
  await open("production-2").put("a", Readable.from([]), { sizeBytes: 0 });
  await open("/production/").put("b", Readable.from([]), { sizeBytes: 0 });
  expect(await Readable.from(open("production").list("")).toArray()).toEqual([
    { key: "b", sizeBytes: 0 },
  ]);
});

test("a missing bucket is not taken for an empty archive", async () => {
  const archive = s3Archive({ bucket: "typo", endpoint: server.endpoint });
  const failure = { details: { reason: "denied" }, hint: expect.stringContaining("create the") };
  await expect(Readable.from(archive.list("")).toArray()).rejects.toMatchObject(failure);
  await expect(Readable.from(archive.get("a")).toArray()).rejects.toMatchObject(failure);
});

test("a program needs only variables, loads the SDK late, and keeps no socket active", async () => {
  const program = `
    const { cache } = process.getBuiltinModule("module").createRequire(import.meta.url);
    const hasSdk = () => Object.keys(cache).some((path) => path.includes("client-s3"));
    const hadSdk = hasSdk();
    await archive.put("a", [new Uint8Array(4e6)], { sizeBytes: 4e6 });
    for await (const _ of archive.get("a")) break;
    await archive.delete("a");
    await new Promise(setImmediate);
    console.log(hadSdk, hasSdk(), process.getActiveResourcesInfo().includes("TCPSocketWrap"));`;
  expect(await runWithArchive(program, {})).toBe("false true false\n");
});

test("without credentials, the error says where they belong", async () => {
  const program = `await archive.delete("a").catch((e) => console.log(e.details.reason, e.hint));`;
  const env = { AWS_ACCESS_KEY_ID: "", HOME: "/nonexistent" };
  expect(await runWithArchive(program, env)).toContain("denied set `AWS_ACCESS_KEY_ID`");
});

function runWithArchive(program: string, env: NodeJS.ProcessEnv): Promise<string> {
  const start = `import { s3Archive } from "@quorate/archive-s3";
    const archive = s3Archive("s3://shop/program");`;
  const flags = ["--input-type=module", "--eval", start + program];
  // With an IP address, the SDK would choose the path style by itself.
  const AWS_ENDPOINT_URL = server.endpoint.replace("127.0.0.1", "localhost");
  return run([process.execPath, ...flags], { env: { AWS_ENDPOINT_URL, ...env } });
}
