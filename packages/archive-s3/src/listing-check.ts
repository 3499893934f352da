// Rejects successful responses that aren't complete bucket listings. The SDK parses any such
// response, even a proxy's login page, as an empty listing, which would make a node start from
// scratch.

import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import type { S3 } from "@aws-sdk/client-s3";

type HttpResponse = { readonly statusCode: number; body: Readable };

const END_OF_LISTING = /<\/ListBucketResult>\s*$/;

/**
 * Adds middleware to check each raw listing. This has to run before the SDK parses the XML, because
 * parsing discards the root element.
 */
export function addListingCheck(client: S3): void {
  client.middlewareStack.add(
    (next, context) => async (request) => {
      const result = await next(request);
      if (context.commandName === "ListObjectsV2Command") {
        // In Node.js, the response body is always a stream.
        await checkResponse(result.response as HttpResponse);
      }
      return result;
    },
    { step: "deserialize", priority: "low" },
  );
}

/** Builds an `InvalidListing` error. failure.ts looks up the hint using that name. */
export function invalidListing(cause: string): Error {
  const error = new Error(`the server returned an invalid or incomplete listing: ${cause}`);
  return Object.assign(error, { name: "InvalidListing" });
}

async function checkResponse(response: HttpResponse): Promise<void> {
  const { statusCode } = response;
  // Leave error responses to the SDK, which reports them with the server's error code.
  if (statusCode >= 300) return;
  const bytes = await buffer(response.body);
  response.body = Readable.from([bytes]);
  if (statusCode !== 200) throw invalidListing(`unexpected HTTP status ${statusCode}`);
  if (END_OF_LISTING.test(bytes.toString())) return;
  throw invalidListing(`the ${bytes.length}-byte response doesn't end with </ListBucketResult>`);
}
