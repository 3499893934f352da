// Lists objects in key order. Amazon S3 already guarantees this, but some S3-compatible servers
// don't (rclone sorts by time, for example), which would make the leader misjudge where the archive
// ends.

import type { ListObjectsV2Output } from "@aws-sdk/client-s3";
import type { ArchiveObject } from "@quorate/contracts";
import { archiveKey } from "@quorate/contracts/adapter-kit";
import type { Connection } from "./connection.ts";
import { invalidListing } from "./listing-check.ts";

type Listing = {
  /** `Key` is the folder to list, including the archive's prefix. */
  readonly object: { readonly Bucket: string; readonly Key: string };
  readonly prefix: string;
  readonly after: string;
  readonly sending: { readonly abortSignal?: AbortSignal };
};

/**
 * Streams pages as long as they arrive in order. After the first unsorted page, buffers and sorts
 * the remaining objects.
 */
export async function* listObjects(
  connection: Connection,
  listing: Listing,
): AsyncIterable<ArchiveObject> {
  const unsorted: ArchiveObject[] = [];
  let lastYielded = "";
  for await (const page of pagesOf(connection, listing)) {
    if (page.some(({ key }) => key <= lastYielded)) {
      throw new Error("the server doesn't list objects in key order");
    }
    const isSorted = page.every(({ key }, at) => key > (page[at - 1]?.key ?? ""));
    if (isSorted && unsorted.length === 0) {
      yield* page;
      lastYielded = page.at(-1)?.key ?? lastYielded;
    } else {
      unsorted.push(...page);
    }
  }
  yield* unsorted.toSorted((one, other) => (one.key < other.key ? -1 : 1));
}

async function* pagesOf(connection: Connection, { object, prefix, after, sending }: Listing) {
  // Start just before `after`, because if `StartAfter` is an existing key, rclone skips all older
  // objects.
  const StartAfter = after.length > 1 ? prefix + after.slice(0, -1) : undefined;
  let ContinuationToken: string | undefined;
  for (;;) {
    const start = ContinuationToken === undefined ? { StartAfter } : { ContinuationToken };
    const request = { Bucket: object.Bucket, Prefix: object.Key, ...start };
    const page = await connection.send((client) => client.listObjectsV2(request, sending));
    checkPage(page, object.Key);
    const objects = (page.Contents ?? []).map(({ Key = "", Size = 0 }) => ({
      key: Key.slice(prefix.length),
      sizeBytes: Size,
    }));
    // Skip names that aren't valid keys, such as the empty objects that web consoles create for
    // folders.
    yield objects.filter(({ key }) => key > after && archiveKey(key, "key") === undefined);
    if (page.IsTruncated !== true) return;
    if (page.NextContinuationToken === ContinuationToken) {
      throw invalidListing("the same page was returned twice");
    }
    ContinuationToken = page.NextContinuationToken;
  }
}

/**
 * Throws if the page might be missing objects. Otherwise a restore could mistake the end of an
 * incomplete listing for the end of the archive.
 */
function checkPage(page: ListObjectsV2Output, folder: string): void {
  const { Contents = [], CommonPrefixes = [], IsTruncated, NextContinuationToken } = page;
  if (IsTruncated === undefined) throw invalidListing("the IsTruncated field is missing");
  if (IsTruncated && !NextContinuationToken) {
    throw invalidListing("the server doesn't support ListObjectsV2 pagination");
  }
  if (CommonPrefixes.length > 0) {
    throw invalidListing("it lists folders instead of the objects in them");
  }
  if (Contents.length === 0 && (page.KeyCount ?? 0) > 0) {
    throw invalidListing("KeyCount is nonzero, but there are no objects");
  }
  if (Contents.some(({ Key }) => !Key?.startsWith(folder))) {
    throw invalidListing("an object's key doesn't start with the requested prefix");
  }
}
