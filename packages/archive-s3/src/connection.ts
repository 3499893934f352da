// Owns the S3 client, and replaces it when the server rejects a request. The SDK keeps credentials
// that don't have an expiry time forever, so it would never notice that an agent had renewed the
// credentials file.

import type { S3 } from "@aws-sdk/client-s3";
import { createClient } from "./client.ts";
import { isRejection } from "./failure.ts";
import type { S3ArchiveOptions } from "./options.ts";

export class Connection {
  readonly #options: S3ArchiveOptions;
  #client: S3 | undefined;

  constructor(options: S3ArchiveOptions) {
    this.#options = options;
  }

  /**
   * Sends one request, and repeats it if it was rejected and the credentials have changed since.
   * Callers don't always retry a `denied` error, so a renewal could otherwise end a restore.
   */
  async send<Result>(request: (client: S3) => Promise<Result>): Promise<Result> {
    this.#client ??= await createClient(this.#options);
    const client = this.#client;
    try {
      return await request(client);
    } catch (error) {
      if (!isRejection(error)) throw error;
      // Keep the connection pool, or every rejection would leave an idle socket behind.
      const renewed = await createClient(this.#options, client.config.requestHandler);
      const isChanged = await haveDifferentCredentials([client, renewed]).catch(() => false);
      if (!isChanged) throw error;
      this.#client = renewed;
      return request(renewed);
    }
  }
}

async function haveDifferentCredentials([old, renewed]: readonly [S3, S3]): Promise<boolean> {
  const before = await old.config.credentials();
  const after = await renewed.config.credentials();
  const fields = ["accessKeyId", "secretAccessKey", "sessionToken"] as const;
  return fields.some((field) => before[field] !== after[field]);
}
