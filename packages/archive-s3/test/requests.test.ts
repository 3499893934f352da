// The options, requests and errors of the adapter. A scripted server gives the responses of Amazon
// S3 that no local server produces.

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { Readable } from "node:stream";
import { inspect } from "node:util";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";
import { type S3ArchiveOptions, s3Archive } from "../src/index.ts";

const MiB = 2 ** 20;
const credentials = { accessKeyId: "id", secretAccessKey: "hunter2", sessionToken: "hunter2" };
const succeed = (response: ServerResponse) => response.end("<R><UploadId>u1</UploadId></R>");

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
  [500, "InternalError", "unreachable", "network"],
])("%i %s is reported as %s, with its remedy", async (status, code, reason, remedy) => {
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
  const file = join(temporaryDirectory(), "credentials");
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", file);
  vi.stubEnv("AWS_PROFILE", "shop");
  const { archive, requests } = await serve(succeed, { credentials: undefined });
  await expect(archive.delete("a")).rejects.toThrow("credentials");

  writeFileSync(file, "[shop]\naws_access_key_id=late\naws_secret_access_key=hunter2\n");
  await archive.delete("a");

  expect(requests[0]?.headers.authorization).toContain("Credential=late/");
});

test("a download that breaks off is an error", async () => {
  const { archive } = await serve((response) => {
    response.writeHead(200, { "content-length": 10 }).write("half", () => response.destroy());
  });
  const reading = Readable.from(archive.get("a")).toArray();
  await expect(reading).rejects.toHaveProperty("details.reason", "unreachable");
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
