// A real S3 server: rclone, behind a gateway that passes requests on unchanged.
//
// Unlike S3, rclone lists an object while it is still being uploaded. So the gateway passes on only
// complete requests, and one at a time. It also injects outages and latency.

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
import { provideRclone } from "./rclone.ts";

const BUCKET = "shop";

/** The environment variables with the only credentials that the server accepts. */
export const s3Credentials = {
  AWS_ACCESS_KEY_ID: "testkey123",
  AWS_SECRET_ACCESS_KEY: "testsecret123",
} as const;

/** A hook for `beforeEach`. The summary of the run prints the reason. In CI, it rejects instead. */
export async function skipWithoutS3Server({ task, skip }: TestContext): Promise<void> {
  try {
    await provideRclone();
  } catch (error) {
    if (process.env["CI"] === "true") throw error;
    Object.assign(task.meta, { skipReason: String(error) });
    skip(String(error));
  }
}

export class S3Server implements AsyncDisposable {
  /** While this is true, every request ends with a broken connection. */
  isAway = false;
  /** The number of requests that `isAway` has ended. */
  droppedRequests = 0;
  /** Each request waits for this time before it takes effect. */
  latencyMs = 0;
  readonly #folder = temporaryFolder("s3");
  /** Has a file for each object. */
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
      `--auth-key=${Object.values(s3Credentials).join()}`,
      "--config=",
      // Otherwise each listing would read all its objects.
      "--etag-hash=",
    ];
    this.#rclone = start([rclone, "serve", "s3", buckets, ...flags], { deadlineMs: 7_200_000 });
  }

  /**
   * Resolves with a server that has the empty bucket `shop`. With the `directory` of another
   * server, both have the same objects, but each caches its listings.
   */
  static async start(host = "127.0.0.1", directory?: string): Promise<S3Server> {
    const server = new S3Server(await provideRclone(), directory);
    await server.#rclone.printed("Starting s3 server");
    await once(server.#gateway.listen(0, host), "listening");
    return server;
  }

  get endpoint(): string {
    // A TCP server that listens has an address of this type.
    const { address, port } = this.#gateway.address() as AddressInfo;
    return `http://${address}:${port}`;
  }

  /** Returns the URL of an archive on this server. */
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

  /** Resolves when the response begins. By then, an upload is stored. */
  #forward({ method, url, headers }: IncomingMessage, body: Buffer): Promise<IncomingMessage> {
    const options = { socketPath: this.#socketPath, method, path: url, headers };
    return new Promise((resolve, reject) => {
      request(options, resolve).on("error", reject).end(body);
    });
  }
}
