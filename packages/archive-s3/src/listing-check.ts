// Rejects a successful response that is not a complete listing. The SDK reads any such response,
// even the login page of a proxy, as a listing without objects. A node would then begin anew.

import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import type { S3 } from "@aws-sdk/client-s3";

type HttpResponse = { readonly statusCode: number; body: Readable };

const END_OF_LISTING = /<\/ListBucketResult>\s*$/;

/** Makes the client check each listing before the SDK parses it, which drops the root element. */
export function addListingCheck(client: S3): void {
  client.middlewareStack.add(
    (next, context) => async (request) => {
      const result = await next(request);
      if (context.commandName === "ListObjectsV2Command") {
        // In Node, the body is a stream.
        await checkResponse(result.response as HttpResponse);
      }
      return result;
    },
    { step: "deserialize", priority: "low" },
  );
}

/** Returns an error whose remedy is in failure.ts. */
export function invalidListing(cause: string): Error {
  const error = new Error(`the response is not a complete listing: ${cause}`);
  return Object.assign(error, { name: "InvalidListing" });
}

async function checkResponse(response: HttpResponse): Promise<void> {
  const { statusCode } = response;
  // The SDK rejects these, with the error code of the server.
  if (statusCode >= 300) return;
  const bytes = await buffer(response.body);
  response.body = Readable.from([bytes]);
  if (statusCode !== 200) throw invalidListing(`it has the HTTP status ${statusCode}`);
  if (END_OF_LISTING.test(bytes.toString())) return;
  throw invalidListing(`its ${bytes.length} bytes do not end with </ListBucketResult>`);
}
