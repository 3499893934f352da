// A real S3 server for tests, made up of rclone behind a small proxy.
//
// Unlike S3, rclone lists objects that are still being uploaded. To hide this, the proxy buffers
// each request and forwards them unmodified, one at a time. It can also inject outages and latency.

import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { setTimeout as delay } from "node:timers/promises";
import type { TestContext } from "vitest";
import { temporaryFolder } from "../clean-up.ts";
import { type Started, start } from "../processes.ts";
import { provideFromConda } from "../conda-package.ts";

const BUCKET = "shop";

/**
 * The only credentials that the server accepts, as environment variables. These also turn off the
 * AWS SDK's metadata lookups in containers and other processes that don't inherit our environment.
 */
export const s3Credentials = {
  AWS_ACCESS_KEY_ID: "testkey123",
  AWS_SECRET_ACCESS_KEY: "testsecret123",
  AWS_EC2_METADATA_DISABLED: "true",
} as const;

/**
 * A `beforeEach` hook that skips the test if rclone isn't available, and shows the reason in the
 * run summary. In CI, it fails the test instead.
 */
export async function skipWithoutS3Server({ task, skip }: TestContext): Promise<void> {
  try {
    await provideFromConda("rclone");
  } catch (error) {
    if (process.env["CI"] === "true") throw error;
    Object.assign(task.meta, { skipReason: String(error) });
    skip(String(error));
  }
}

export class S3Server implements AsyncDisposable {
  /** Set this to simulate an outage, in which every request has its connection dropped. */
  isAway = false;
  /** How many requests have been dropped because of `isAway`. */
  droppedRequests = 0;
  /** How long to delay each request before forwarding it. */
  latencyMs = 0;
  readonly #folder = temporaryFolder("s3");
  /** The directory where objects are stored, one file per object. */
  readonly directory: string;
  readonly #socketPath = join(this.#folder.path, "socket");
  readonly #rclone: Started;
  readonly #gateway = createServer((incoming, response) => {
    this.#serve(incoming, response).catch(() => response.destroy());
  });
  #previousTurn: Promise<unknown> = Promise.resolve();

  constructor(rclone: string, directory?: string) {
    const buckets = directory ?? join(this.#folder.path, "buckets");
    this.directory = buckets;
    mkdirSync(join(buckets, BUCKET), { recursive: true });
    const flags = [
      `--addr=unix://${this.#socketPath}`,
      `--auth-key=${s3Credentials.AWS_ACCESS_KEY_ID},${s3Credentials.AWS_SECRET_ACCESS_KEY}`,
      "--config=",
      // Disable ETag hashing, or rclone would read every object each time it's listed.
      "--etag-hash=",
    ];
    this.#rclone = start([rclone, "serve", "s3", buckets, ...flags], { deadlineMs: 7_200_000 });
  }

  /**
   * Starts a server with an empty bucket called `shop`. Pass another server's `directory` to share
   * its objects, but note that each server caches its own listings.
   */
  static async start(host = "127.0.0.1", directory?: string): Promise<S3Server> {
    const server = new S3Server(await provideFromConda("rclone"), directory);
    await server.#rclone.printed("Starting s3 server");
    await once(server.#gateway.listen(0, host), "listening");
    return server;
  }

  get endpoint(): string {
    // The cast is safe because a listening TCP server always returns an AddressInfo.
    const { address, port } = this.#gateway.address() as AddressInfo;
    return `http://${address}:${port}`;
  }

  /** Returns the URL for an archive stored under `prefix` on this server. */
  urlOf(prefix: string): string {
    return `s3://${BUCKET}/${prefix}?endpoint=${this.endpoint}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#gateway.close().closeAllConnections();
    await this.#rclone[Symbol.asyncDispose]();
    this.#folder[Symbol.dispose]();
  }

  async #serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = Buffer.concat(await incoming.toArray());
    if (this.latencyMs > 0) await delay(this.latencyMs);
    if (this.isAway) {
      this.droppedRequests += 1;
      response.destroy();
      return;
    }
    const turn = this.#previousTurn.then(() => this.#forward(incoming, body));
    this.#previousTurn = turn.catch(() => {});
    const result = await turn;
    response.writeHead(result.statusCode ?? 502, result.headers);
    await pipeline(result, response);
  }

  /** Resolves when the response headers arrive, by which time any upload has been stored. */
  #forward({ method, url, headers }: IncomingMessage, body: Buffer): Promise<IncomingMessage> {
    const options = { socketPath: this.#socketPath, method, path: url, headers };
    return new Promise((resolve, reject) => {
      request(options, resolve).on("error", reject).end(body);
    });
  }
}
