// A read-only fake S3 server that counts requests. It generates objects on demand, because loading
// 600,000 objects into a real server would take far longer than the benchmark itself.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { s3Credentials } from "@quorate/testkit/s3-server";

/** A list of objects, sorted by key and indexed from 0. */
export type ComputedObjects = {
  readonly count: number;
  describe(position: number): { readonly key: string; readonly sizeBytes: number };
  read(position: number): Promise<Uint8Array>;
};

const BUCKET = "bench";
const PAGE_KEYS = 1000;

/**
 * Starts the fake server. Its credentials are added to the environment, so that child processes can
 * use the returned URL.
 */
export async function serveObjects(objects: ComputedObjects) {
  Object.assign(process.env, s3Credentials);
  const requests = { listings: 0, downloads: 0 };
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://s3");
    if (searchParams.has("list-type")) {
      requests.listings += 1;
      response.end(pageOf(objects, searchParams));
      return;
    }
    requests.downloads += 1;
    const wanted = pathname.slice(`/${BUCKET}/`.length);
    const position = firstPosition(objects, (key) => key >= wanted);
    if (position < objects.count && objects.describe(position).key === wanted) {
      void objects.read(position).then((content) => response.end(content));
    } else {
      response.writeHead(404).end("<Error><Code>NoSuchKey</Code></Error>");
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  // The cast is safe because a listening TCP server always returns an `AddressInfo`.
  const { port } = server.address() as AddressInfo;
  const url = `s3://${BUCKET}?endpoint=http://127.0.0.1:${port}`;
  return { url, requests, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

function pageOf(objects: ComputedObjects, query: URLSearchParams): string {
  const prefix = query.get("prefix") ?? "";
  const after = query.get("continuation-token") ?? query.get("start-after") ?? "";
  const start = firstPosition(objects, (key) => key >= prefix && key > after);
  const end = firstPosition(objects, (key) => key > prefix && !key.startsWith(prefix));
  const length = Math.min(end - start, Number(query.get("max-keys") ?? PAGE_KEYS));
  const page = Array.from({ length }, (_, offset) => objects.describe(start + offset));
  const rows = page.map(
    ({ key, sizeBytes }) =>
      `<Contents><Key>${key}</Key><LastModified>2027-01-15T00:00:00.000Z</LastModified>` +
      `<ETag>&quot;${"0".repeat(32)}&quot;</ETag><Size>${sizeBytes}</Size>` +
      "<StorageClass>STANDARD</StorageClass></Contents>",
  );
  return (
    `<ListBucketResult><IsTruncated>${start + length < end}</IsTruncated>` +
    `<NextContinuationToken>${page.at(-1)?.key ?? ""}</NextContinuationToken>` +
    `${rows.join("")}</ListBucketResult>`
  );
}

/** Binary searches for the first key that matches. Returns `objects.count` if there isn't one. */
function firstPosition(objects: ComputedObjects, matches: (key: string) => boolean): number {
  let low = 0;
  let high = objects.count;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (matches(objects.describe(middle).key)) high = middle;
    else low = middle + 1;
  }
  return low;
}
