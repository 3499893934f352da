// Loads the SDK and creates its client. That happens at the first call, so an application whose
// node runs in a worker does not load the SDK in its own thread too.

import type { S3 } from "@aws-sdk/client-s3";
import { addListingCheck } from "./listing-check.ts";
import type { S3ArchiveOptions } from "./options.ts";

/** The SDK would remember a failed read of its credentials file until the process ends. */
const credentialFileOptions = { ignoreCache: true };

export async function createClient(options: S3ArchiveOptions): Promise<S3> {
  const sdk = await import("@aws-sdk/client-s3");
  const { env } = process;
  const { endpoint, credentials } = options;
  const hasEndpoint = Boolean(endpoint || env["AWS_ENDPOINT_URL_S3"] || env["AWS_ENDPOINT_URL"]);
  // The SDK fails without a region, although most compatible servers have none.
  const defaultRegion = (): string => env["AWS_DEFAULT_REGION"] || "us-east-1";
  const region = options.region ?? (await new sdk.S3().config.region().catch(defaultRegion));
  const client = new sdk.S3({
    ...credentialFileOptions,
    region,
    ...(endpoint !== undefined && { endpoint }),
    // The SDK changes this object, so it gets a copy. It treats an empty token as none.
    ...(credentials !== undefined && {
      credentials: { ...credentials, sessionToken: credentials.sessionToken ?? "" },
    }),
    // Few private servers have a DNS name for each bucket.
    forcePathStyle: options.forcePathStyle ?? hasEndpoint,
    // Many compatible servers reject the SDK's default checksums. Uploads carry Content-MD5.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
  });
  addListingCheck(client);
  return client;
}
