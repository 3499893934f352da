// Lists objects in the order of their keys. Amazon S3 returns that order, but some compatible
// servers do not: rclone sorts by time. A leader would then mistake the end of its archive.

import type { ListObjectsV2Output, S3 } from "@aws-sdk/client-s3";
import type { ArchiveObject } from "@quorate/contracts";
import { archiveKey } from "@quorate/contracts/adapter-kit";
import { invalidListing } from "./listing-check.ts";

type Listing = {
  /** `Key` is the folder, with the prefix. */
  readonly object: { readonly Bucket: string; readonly Key: string };
  readonly prefix: string;
  readonly after: string;
  readonly sending: { readonly abortSignal?: AbortSignal };
};

/** Yields each page at once. From the first page that is out of order, it sorts all the rest. */
export async function* listObjects(client: S3, listing: Listing): AsyncIterable<ArchiveObject> {
  const unsorted: ArchiveObject[] = [];
  let lastYielded = "";
  for await (const page of pagesOf(client, listing)) {
    if (page.some(({ key }) => key <= lastYielded)) {
      throw new Error("the server does not list objects in the order of their keys");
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

async function* pagesOf(client: S3, { object, prefix, after, sending }: Listing) {
  // The start is slightly early. Given an existing key, rclone would skip all older objects.
  const StartAfter = after.length > 1 ? prefix + after.slice(0, -1) : undefined;
  let ContinuationToken: string | undefined;
  for (;;) {
    const start = ContinuationToken === undefined ? { StartAfter } : { ContinuationToken };
    const request = { Bucket: object.Bucket, Prefix: object.Key, ...start };
    const page = await client.listObjectsV2(request, sending);
    checkPage(page, object.Key);
    const objects = (page.Contents ?? []).map(({ Key = "", Size = 0 }) => ({
      key: Key.slice(prefix.length),
      sizeBytes: Size,
    }));
    // This skips foreign names, such as the empty object that a console creates for a folder.
    yield objects.filter(({ key }) => key > after && archiveKey(key, "key") === undefined);
    if (page.IsTruncated !== true) return;
    if (page.NextContinuationToken === ContinuationToken) throw invalidListing("a page repeats");
    ContinuationToken = page.NextContinuationToken;
  }
}

/** Throws if the page may omit objects. A restore would take its end for that of the archive. */
function checkPage(page: ListObjectsV2Output, folder: string): void {
  const { Contents = [], CommonPrefixes = [], IsTruncated, NextContinuationToken } = page;
  if (IsTruncated === undefined) throw invalidListing("it lacks IsTruncated");
  if (IsTruncated && !NextContinuationToken) {
    throw invalidListing("the server lacks the pages of ListObjectsV2");
  }
  if (CommonPrefixes.length > 0) throw invalidListing("it has folders instead of their objects");
  if (Contents.length === 0 && (page.KeyCount ?? 0) > 0) {
    throw invalidListing("it counts objects, but has none");
  }
  if (Contents.some(({ Key }) => !Key?.startsWith(folder))) {
    throw invalidListing("an object has no key with the requested prefix");
  }
}
