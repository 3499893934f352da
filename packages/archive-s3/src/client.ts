// Loads the AWS SDK and creates the S3 client. This is deferred until the first call, so that an
// application running its node in a worker doesn't load the SDK on the main thread as well.

import type { S3 } from "@aws-sdk/client-s3";
import { endpointCredentials } from "./credentials.ts";
import { addListingCheck } from "./listing-check.ts";
import type { S3ArchiveOptions } from "./options.ts";
import { readSettings } from "./settings.ts";

export async function createClient(
  options: S3ArchiveOptions,
  requestHandler?: S3["config"]["requestHandler"],
): Promise<S3> {
  const sdk = await import("@aws-sdk/client-s3");
  const { endpoint, region, defaultsMode } = await readSettings(options);
  const { credentials } = options;
  const providerOptions = {
    // Without this, the SDK caches the credentials file, or a failure to read it, for the life of
    // the process.
    ignoreCache: true,
    // Credential providers create their own clients, for example to assume a role.
    clientConfig: { defaultsMode },
  };
  const client = new sdk.S3({
    ...providerOptions,
    region,
    defaultsMode,
    ...(requestHandler !== undefined && { requestHandler }),
    ...(endpoint !== undefined && {
      endpoint,
      credentials: await endpointCredentials(providerOptions),
    }),
    // Pass a copy because the SDK mutates this object. An empty session token is treated as no
    // token.
    ...(credentials !== undefined && {
      credentials: { ...credentials, sessionToken: credentials.sessionToken ?? "" },
    }),
    // Default to path-style URLs for custom endpoints, since they rarely have a DNS name per
    // bucket.
    forcePathStyle: options.forcePathStyle ?? endpoint !== undefined,
    // Many S3-compatible servers reject the SDK's default checksums, so we send Content-MD5
    // instead.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
  });
  addListingCheck(client);
  return client;
}
