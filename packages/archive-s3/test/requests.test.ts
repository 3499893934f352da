// The options, requests and errors of the adapter. A scripted server gives the responses of Amazon
// S3 that no local server produces.

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { inspect } from "node:util";
import type { Archive } from "@quorate/contracts";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";
import { type S3ArchiveOptions, s3Archive } from "../src/index.ts";

const MiB = 2 ** 20;
const credentials = { accessKeyId: "id", secretAccessKey: "hunter2", sessionToken: "hunter2" };
const succeed = (response: ServerResponse) =>
  response.setHeader("etag", '"e"').end("<R><UploadId>u1</UploadId><ETag>e</ETag></R>");
const refuse = (response: ServerResponse, status: number, code: string) =>
  response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);

test.each([
  ["s3://shop", "s3://shop"],
  ["s3://shop/a/b/?region=auto&forcePathStyle=false", "s3://shop/a/b"],
  [{ bucket: "shop", prefix: "a", credentials }, "s3://shop/a"],
])("the archive %j has the name %s", (options, name) => {
  expect(s3Archive(options).name).toBe(name);
  expect(inspect(s3Archive(options), { showHidden: true, depth: 9 })).not.toContain("hunter2");
});

test.each([
  ["s3://id:hunter2@shop", "s3://bucket/prefix, without a username"],
  ["s3://shop?secretAccessKey=hunter2", 'not "secretAccessKey"'],
  ["s3://shop?endpoint=http://id:hunter2@host", "endpoint must be"],
  ["s3://shop?endpoint=host:9000", "endpoint must be"],
  ["s3://shop/../other", "prefix must be"],
  ["s3://shop?forcePathStyle=no", "true or false"],
  ["s3://shop?kmsKeyId=k&serverSideEncryption=AES256", "`kmsKeyId` requires"],
])("%s is rejected, and the error has no secret", (url, message) => {
  expect(() => s3Archive(url)).toThrow(message);
  expect(() => s3Archive(url)).not.toThrow("hunter2");
});

test.each([
  [403, "SignatureDoesNotMatch", "denied", "AWS_SECRET_ACCESS_KEY"],
  [403, "AccessDenied", "denied", "s3:PutObject"],
  [403, "RequestTimeTooSkewed", "denied", "clock"],
  [400, "ExpiredToken", "denied", "AWS_SESSION_TOKEN"],
  [301, "PermanentRedirect", "denied", "to eu-west-3"],
  [400, "AuthorizationHeaderMalformed", "denied", "to eu-west-3"],
  [404, "NotFound", "denied", "is an S3 server"],
  [400, "BadDigest", "unreachable", "network"],
  [400, "ThrottlingException", "unreachable", "network"],
  [400, "KMS.ThrottlingException", "unreachable", "network"],
  [403, "RequestLimitExceeded", "unreachable", "network"],
  [400, "RequestTimeoutException", "unreachable", "network"],
  [500, "InternalError", "unreachable", "network"],
])("%i %s is reported as %s, with its remedy", async (status, code, reason, remedy) => {
  // The SDK would otherwise wait for seconds between its retries.
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("AWS_MAX_ATTEMPTS", "1");
  const { archive } = await serve((response) => {
    response.writeHead(status, { "x-amz-bucket-region": "eu-west-3" });
    response.end(`<Error><Code>${code}</Code><CanonicalRequest>hunter2</CanonicalRequest></Error>`);
  });
  const error = await Readable.from(archive.get("a"))
    .toArray()
    .catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ details: { reason }, hint: expect.stringContaining(remedy) });
  expect(inspect(error, { depth: 9 })).not.toContain("hunter2");
});

test("a credentials file that could not be read is read again", async () => {
  const issue = credentialsFile();
  const { archive, requests } = await serve(succeed, { credentials: undefined });
  await expect(archive.delete("a")).rejects.toThrow("credentials");

  issue("late");
  await archive.delete("a");

  expect(requests[0]?.headers.authorization).toContain("Credential=late/");
});

const putBytes = (archive: Archive, sizeBytes: number) =>
  archive.put("a", Readable.from([new Uint8Array(sizeBytes)]), { sizeBytes });

test.each<[string, (archive: Archive) => Promise<unknown>]>([
  ["an upload", (archive) => putBytes(archive, 1)],
  ["a multipart upload", (archive) => putBytes(archive, 9 * MiB)],
  ["a download", (archive) => text(archive.get("a"))],
  ["a listing", (archive) => Readable.from(archive.list("")).toArray()],
  ["a delete", (archive) => archive.delete("a")],
])("%s continues with a renewed credentials file", async (_, call) => {
  const issue = credentialsFile();
  let validId = "first";
  const { archive, requests } = await serve(
    (response) => {
      const { headers, url = "" } = response.req;
      const isValid = headers.authorization?.includes(`=${validId}/`);
      if (!isValid) return refuse(response, 400, "ExpiredToken");
      return url.includes("list-type") ? response.end(listing(LAST)) : succeed(response);
    },
    { credentials: undefined },
  );
  issue("first");
  await archive.delete("a");

  validId = "second";
  await expect(call(archive)).rejects.toHaveProperty("details.reason", "denied");
  expect(requests).toHaveLength(2);
  issue("second");
  await call(archive);

  expect(requests.at(-1)?.headers.authorization).toContain("Credential=second/");
});

test("denied requests don't leave a connection behind each time", async () => {
  const { archive, requests } = await serve((response) => refuse(response, 403, "AccessDenied"));
  await expect(archive.delete("a")).rejects.toThrow("403");
  await expect(archive.delete("a")).rejects.toThrow("403");
  expect(new Set(requests.map(({ socket }) => socket)).size).toBe(1);
});

type Reply = { status?: number; headers?: object; body: string; breaks?: boolean };
const etag = '"v1"';
const rest = (from: number) => ({ etag, "content-range": `bytes ${from}-9/10` });

test("a download resumes from where it broke, for as long as it makes progress", async () => {
  const { reading, requests } = await download([
    { headers: { etag }, body: "01", breaks: true },
    { status: 206, headers: rest(2), body: "23", breaks: true },
    { status: 206, headers: rest(4), body: "45", breaks: true },
    { status: 206, headers: rest(6), body: "6", breaks: true },
    { status: 206, headers: rest(7), body: "789" },
  ]);
  expect(await reading).toBe("0123456789");
  expect(requests[1]?.headers).toMatchObject({ range: "bytes=2-", "if-match": etag });
});

test.each([
  ["ignores Range", { etag }],
  ["doesn't send an ETag", {}],
])("a download resumes if the server %s", async (_, headers) => {
  const { reading } = await download([
    { headers, body: "0123", breaks: true },
    { headers, body: "01", breaks: true },
    { headers, body: "0123456789" },
  ]);
  expect(await reading).toBe("0123456789");
});

test.each<Reply>([
  { status: 412, body: "<Error><Code>PreconditionFailed</Code></Error>" },
  { status: 206, headers: { ...rest(4), etag: '"v2"' }, body: "efghij" },
  { status: 206, headers: rest(5), body: "56789" },
  { body: "abcdefghij" },
  { body: "01" },
])("a broken download isn't continued with the wrong bytes: %j", async (reply) => {
  const first = { headers: { etag }, body: "0123", breaks: true };
  const { reading, requests } = await download([first, reply]);
  await expect(reading).rejects.toHaveProperty("details.reason", "unreachable");
  expect(requests).toHaveLength(2);
});

test.each([
  [1, "PUT", "<html><body>Log in</body></html>"],
  [1, "PUT", "<Error><Code>InternalError</Code></Error>\n"],
  [9 * MiB, "?uploads", "<html><body>Log in</body></html>"],
  [9 * MiB, "PUT", "<html><body>Log in</body></html>"],
  [9 * MiB, "POST /shop/a?uploadId", "<html><body>Log in</body></html>"],
  [9 * MiB, "POST /shop/a?uploadId", "<Error><Code>InternalError</Code></Error>\n"],
])("an upload of %i bytes fails if %s gets a 200 with %j", async (sizeBytes, request, body) => {
  const { archive } = await serve((response) => {
    const { method, url } = response.req;
    return `${method} ${url}`.includes(request) ? response.end(body) : succeed(response);
  });
  await expect(putBytes(archive, sizeBytes)).rejects.toMatchObject({
    message: expect.stringContaining("didn't confirm"),
    details: { reason: "unreachable" },
  });
});

test("a download that keeps breaking off is an error", async () => {
  const { archive, requests } = await serve((response) => {
    response.writeHead(200, { "content-length": 10 }).write("half", () => response.destroy());
  });
  const reading = Readable.from(archive.get("a")).toArray();
  await expect(reading).rejects.toHaveProperty("details.reason", "unreachable");
  expect(requests).toHaveLength(4);
});

const LAST = "<IsTruncated>false</IsTruncated>";
const MORE = "<IsTruncated>true</IsTruncated>";
const listing = (content: string) => `<ListBucketResult>${content}</ListBucketResult>`;
const next = (token: number) => `${MORE}<NextContinuationToken>${token}</NextContinuationToken>`;

test.each([
  [200, "", "the 0-byte response"],
  [200, "<html><body>Log in</body></html>", "</ListBucketResult>"],
  [200, "{}", "</ListBucketResult>"],
  [200, `<ListVersionsResult>${LAST}</ListVersionsResult>`, "</ListBucketResult>"],
  [200, `<ListBucketResult>${LAST}`, "</ListBucketResult>"],
  [200, listing(""), "IsTruncated"],
  [200, listing(MORE), "ListObjectsV2 pagination"],
  [200, listing(next(1)), "same page"],
  [200, listing(`${LAST}<KeyCount>1</KeyCount>`), "KeyCount"],
  [200, listing(`${LAST}<CommonPrefixes><Prefix>a/b/</Prefix></CommonPrefixes>`), "folders"],
  [200, listing(`${LAST}<Contents><Size>1</Size></Contents>`), "requested prefix"],
  [200, listing(`${LAST}<Contents><Key>a%2Fb</Key></Contents>`), "requested prefix"],
  [204, "", "204"],
  [206, listing(LAST), "206"],
  [301, "", "301"],
  [302, "<html><body>Moved<hr></body></html>", "302"],
  [304, "", "304"],
  [404, "Not found", "404"],
  [404, "<Error><Code>NoSuchKey</Code></Error>", "404"],
])("the response %i %j is not taken for an empty archive", async (status, body, cause) => {
  const { archive } = await serve((response) => response.writeHead(status).end(body));
  await expect(Readable.from(archive.list("a/")).toArray()).rejects.toMatchObject({
    code: "QUORATE_ARCHIVE_FAILED",
    message: expect.stringContaining(cause),
    hint: expect.stringMatching(/is an S3 server|region/),
  });
});

test("a complete listing without objects is empty", async () => {
  const { archive } = await serve((response) => response.end(`${listing(LAST)}\n`));
  expect(await Readable.from(archive.list("")).toArray()).toEqual([]);
});

test("pages that are out of order are sorted, unless a later key was already listed", async () => {
  const listOf = async (...pages: string[][]) => {
    const { archive } = await serve((response) => {
      const objects = pages.shift()?.map((key) => `<Contents><Key>${key}</Key></Contents>`);
      const end = pages.length > 0 ? next(pages.length) : LAST;
      response.end(listing(`${objects?.join("")}${end}`));
    });
    return Readable.from(archive.list(""))
      .map(({ key }) => key)
      .toArray();
  };
  expect(await listOf(["a", "a/"], ["d", "c"], ["b"])).toEqual(["a", "b", "c", "d"]);
  await expect(listOf(["b"], ["a"])).rejects.toThrow("in key order");
});

test.each([1, 9 * MiB])("an upload of %i bytes requests the encryption", async (sizeBytes) => {
  const { archive, requests } = await serve(succeed, { kmsKeyId: "alias/shop" });
  await archive.put("a", Readable.from([new Uint8Array(sizeBytes)]), { sizeBytes });
  expect(requests[0]?.headers).toMatchObject({
    "x-amz-server-side-encryption": "aws:kms",
    "x-amz-server-side-encryption-aws-kms-key-id": "alias/shop",
  });
});

test("a huge upload has parts of a 10,000th, and an abort removes them", async () => {
  const { archive, requests } = await serve(succeed);
  const ending = new AbortController();
  async function* chunks() {
    yield new Uint8Array(10 * MiB);
    ending.abort(new Error("stopped"));
  }
  const putting = archive.put("a", chunks(), { sizeBytes: 90_000 * MiB, signal: ending.signal });
  await expect(putting).rejects.toThrow("stopped");
  expect(requests.map(({ method }) => method)).toEqual(["POST", "PUT", "DELETE"]);
  expect(requests[1]?.headers["content-length"]).toBe(String(9 * MiB));
  expect(requests[2]?.url).toContain("uploadId=u1");
});

/** Points the SDK at a credentials file, and returns a function that writes new keys to it. */
function credentialsFile(): (id: string) => void {
  const file = join(temporaryDirectory(), "credentials");
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", file);
  vi.stubEnv("AWS_PROFILE", "shop");
  return (id) => {
    writeFileSync(file, `[shop]\naws_access_key_id=${id}\naws_secret_access_key=hunter2\n`);
  };
}

/** Starts downloading an object from a server that sends these replies in order. */
async function download(replies: readonly Reply[]) {
  const { archive, requests } = await serve((response) => {
    const { status = 200, headers, body = "", breaks } = replies[requests.length - 1] ?? {};
    response.writeHead(status, { ...headers });
    if (breaks) response.write(body, () => response.destroy());
    else response.end(body);
  });
  return { reading: text(archive.get("a")), requests };
}

async function serve(respond: (to: ServerResponse) => unknown, more?: Partial<S3ArchiveOptions>) {
  const requests: IncomingMessage[] = [];
  const server = createServer((request, response) => {
    requests.push(request);
    request.resume().on("end", () => respond(response));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { archive: s3Archive({ bucket: "shop", endpoint, credentials, ...more }), requests };
}
