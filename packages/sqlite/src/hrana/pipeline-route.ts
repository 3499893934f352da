// The handler of `POST /v2/pipeline`. It finds out what the caller may do, and passes the requests
// in the body to the caller's stream.

import { codeOf, fullCodeOf } from "@quorate/contracts";
import { requestError } from "@quorate/server/http";
import {
  describeProblem,
  readBytes,
  rejectContentCoding,
  scopeOf,
} from "@quorate/server/http/internal";
import type { Context } from "hono";
import type { Driver } from "../calls/driver.ts";
import { Batons } from "./batons.ts";
import { type Pipeline, parsePipeline } from "./requests.ts";
import { encodeError, stringify } from "./responses.ts";
import { type Owner, Stream } from "./stream.ts";

type Admitted = Pick<Pipeline, "requests"> & { readonly stream: Stream; readonly owner: Owner };

/** The paths of commands and queries contain a dot, so this path is none of them. */
const ACTION = { path: "sql", input: undefined };

export class PipelineRoute {
  readonly #driver: Driver;
  readonly #maxBodyBytes: number;
  readonly #batons: Batons;

  constructor(driver: Driver, maxBodyBytes: number) {
    this.#driver = driver;
    this.#maxBodyBytes = maxBodyBytes;
    this.#batons = new Batons(driver.link.node.id);
  }

  async handle(c: Context): Promise<Response> {
    let admitted: Admitted;
    try {
      admitted = await this.#admit(c);
    } catch (error) {
      return rejection(c, error);
    }
    const { stream, owner, requests } = admitted;
    const { writes, caller } = scopeOf(c);
    // The baton would reach no client, so a transaction would keep the write lock until it expires.
    // And the remaining statements could take effect long after the client has retried them.
    const { signal } = c.req.raw;
    const close = (): void => stream.abort();
    signal.addEventListener("abort", close);
    if (signal.aborted) close();
    try {
      const run = () => stream.runPipeline(requests);
      // A later failure of this request must not report the outcome `none`.
      const results = await (owner.mayWrite ? writes.track(run) : run());
      const nowMs = caller.control.clock.now();
      const baton = stream.isClosed ? null : this.#batons.keep(stream, owner, nowMs);
      const body = stringify({ baton, base_url: null, results });
      return c.body(body, 200, { "content-type": "application/json" });
    } catch (error) {
      close();
      throw error;
    } finally {
      signal.removeEventListener("abort", close);
    }
  }

  async #admit(c: Context): Promise<Admitted> {
    const owner = await ownerOf(c);
    const { baton, requests } = parsePipeline(await this.#readBody(c));
    this.#batons.closeExpired(scopeOf(c).caller.control.clock.now());
    const stream =
      typeof baton === "string" ? this.#batons.take(baton, owner) : new Stream(this.#driver, owner);
    return { stream, owner, requests };
  }

  /** Any content type is accepted, because some clients send none. */
  async #readBody(c: Context): Promise<Uint8Array> {
    rejectContentCoding(c);
    const limitBytes = this.#maxBodyBytes;
    const body = await readBytes(c, limitBytes);
    if (body !== undefined) return body;
    const message = `the body exceeds maxBodyBytes of hrana, which is ${limitBytes}`;
    throw requestError("QUORATE_TOO_LARGE", message, { limitBytes });
  }
}

/** Asks the option `authorize` whether the user may read at all, and whether it may write too. */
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

/** Clients of Hrana would discard the server's usual `application/problem+json`. */
function rejection(c: Context, error: unknown): Response {
  const body = encodeError(error);
  const isOfHrana = !body.code.startsWith("QUORATE_");
  return c.json(body, isOfHrana ? 400 : describeProblem(fullCodeOf(error)).status);
}
