// HTTP handlers for the pipeline and cursor endpoints. They check the caller's permissions, then
// run the request on the caller's stream.

import { codeOf, fullCodeOf } from "@quorate/contracts";
import { requestError } from "@quorate/server/http";
import {
  describeProblem,
  readBytes,
  rejectContentCoding,
  scopeOf,
} from "@quorate/server/http/internal";
import type { Context } from "hono";
import type { StatementRouter } from "../calls/statement-router.ts";
import { Batons } from "./batons.ts";
import { batonWith, settingsIn } from "./portable-batons.ts";
import { parseCursor, parsePipeline } from "./requests.ts";
import { encodeError, stringify } from "./responses.ts";
import { type Owner, Stream } from "./stream.ts";

/** A parsed and validated request body. */
type Task<Results> = {
  readonly baton: string | null | undefined;
  readonly run: (stream: Stream) => Promise<Results>;
};

/** The behaviour that differs between the pipeline and cursor endpoints. */
type Endpoint<Results> = {
  readonly parse: (body: Uint8Array) => Task<Results>;
  readonly encode: (head: object, results: Results) => string;
  readonly contentType: string;
};

type Admitted<Results> = {
  readonly task: Task<Results>;
  readonly stream: Stream;
  readonly owner: Owner;
};

export const pipeline: Endpoint<object[]> = {
  parse(body) {
    const { baton, requests } = parsePipeline(body);
    return { baton, run: (stream) => stream.runPipeline(requests) };
  },
  encode: (head, results) => stringify({ ...head, results }),
  contentType: "application/json",
};

export const cursor: Endpoint<Iterable<object>> = {
  parse(body) {
    const { baton, batch } = parseCursor(body);
    return { baton, run: (stream) => stream.runCursor(batch.steps) };
  },
  encode: (head, entries) => [head, ...entries].map((line) => `${stringify(line)}\n`).join(""),
  contentType: "application/x-ndjson",
};

/** This path can't collide with a command or query, because their paths always contain a dot. */
const ACTION = { path: "sql", input: undefined };

export class StreamRoutes {
  readonly #router: StatementRouter;
  readonly #maxBodyBytes: number;
  readonly #batons: Batons;

  constructor(router: StatementRouter, maxBodyBytes: number) {
    this.#router = router;
    this.#maxBodyBytes = maxBodyBytes;
    this.#batons = new Batons(router.link.node.id);
  }

  async handle<Results>(c: Context, endpoint: Endpoint<Results>): Promise<Response> {
    let admitted: Admitted<Results>;
    try {
      admitted = await this.#admit(c, endpoint);
    } catch (error) {
      return rejection(c, error);
    }
    const { task, stream, owner } = admitted;
    const { writes } = scopeOf(c);
    // Abort the stream if the client disconnects. Otherwise nobody would receive the baton, so an
    // open transaction would hold the write lock until it expired. The remaining statements could
    // also take effect long after the client had retried them.
    const { signal } = c.req.raw;
    const close = (): void => stream.abort();
    signal.addEventListener("abort", close);
    if (signal.aborted) close();
    try {
      const run = () => task.run(stream);
      // Track the request as a write, so that a later failure isn't reported with outcome `none`.
      const results = await (owner.mayWrite ? writes.track(run) : run());
      const baton = this.#batonOf(stream, owner);
      const body = endpoint.encode({ baton, base_url: null }, results);
      return c.body(body, 200, { "content-type": endpoint.contentType });
    } catch (error) {
      close();
      throw error;
    } finally {
      signal.removeEventListener("abort", close);
    }
  }

  async #admit<Results>(c: Context, endpoint: Endpoint<Results>): Promise<Admitted<Results>> {
    const owner = await ownerOf(c);
    const task = endpoint.parse(await this.#readBody(c));
    this.#batons.closeExpired(this.#router.clock.now());
    return { task, stream: this.#streamOf(task.baton, owner), owner };
  }

  #streamOf(baton: string | null | undefined, owner: Owner): Stream {
    if (typeof baton !== "string") return new Stream(this.#router, owner);
    const saved = settingsIn(baton);
    return saved ? new Stream(this.#router, owner, saved) : this.#batons.take(baton, owner);
  }

  #batonOf(stream: Stream, owner: Owner): string | null {
    if (stream.isClosed) return null;
    const saved = stream.save();
    return saved ? batonWith(saved) : this.#batons.keep(stream, owner, this.#router.clock.now());
  }

  /** Accepts any content type, because some clients don't send one. */
  async #readBody(c: Context): Promise<Uint8Array> {
    rejectContentCoding(c);
    const limitBytes = this.#maxBodyBytes;
    const body = await readBytes(c, limitBytes);
    if (body !== undefined) return body;
    const message =
      `the request body exceeds the limit of ${limitBytes} bytes set by the \`maxBodyBytes\` ` +
      "option of `hrana`";
    throw requestError("QUORATE_TOO_LARGE", message, { limitBytes });
  }
}

/**
 * Identifies the caller, and uses the `authorize` option to check that they can read and find out
 * whether they can also write.
 */
async function ownerOf(c: Context): Promise<Owner> {
  const { caller } = scopeOf(c);
  const { name: client, permissions } = caller;
  const mayWrite = caller.hasRole("write");
  if (permissions === undefined) return { client, userId: undefined, mayWrite };
  const { id: userId } = await permissions.require([{ type: "query", ...ACTION }]);
  try {
    if (mayWrite) await permissions.require([{ type: "call", ...ACTION }]);
    return { client, userId, mayWrite };
  } catch (error) {
    if (codeOf(error) !== "QUORATE_FORBIDDEN") throw error;
    return { client, userId, mayWrite: false };
  }
}

/**
 * Sends an error in Hrana's format, because Hrana clients would discard the server's usual
 * `application/problem+json` response.
 */
function rejection(c: Context, error: unknown): Response {
  const body = encodeError(error);
  const isOfHrana = !body.code.startsWith("QUORATE_");
  return c.json(body, isOfHrana ? 400 : describeProblem(fullCodeOf(error)).status);
}
