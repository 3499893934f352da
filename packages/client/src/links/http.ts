// Sends requests over HTTP with `fetch`: for browsers, and for networks that allow only HTTP.

import { type Clock, codeOf, isQuorateError, QuorateError } from "@quorate/contracts";
import { clientPath, contentType, maxSilenceMs, StreamReader } from "../protocol/http.ts";
import { maxFrameBytes } from "../protocol/messages.ts";
import { type ClientRequest, encodeRequest } from "../protocol/requests.ts";
import { denied, type Link, lost, type Receiver } from "./link.ts";

/** The part of `fetch` that the client uses. It must honour `init.signal`. */
export type FetchFunction = (url: string, init: RequestInit) => Promise<Response>;

export type HttpParts = { readonly clock: Clock; readonly fetch: FetchFunction };

/** The request has certainly not left: nothing listens there, or the name is unknown. */
const notConnected: ReadonlySet<string> = new Set([
  "ECONNREFUSED",
  "ConnectionRefused", // of Bun
  "ENOTFOUND",
  "EAI_AGAIN",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "UND_ERR_CONNECT_TIMEOUT",
]);

const denials: Readonly<Record<number, string>> = {
  401: "QUORATE_UNAUTHENTICATED",
  403: "QUORATE_FORBIDDEN",
  429: "QUORATE_RATE_LIMITED",
};

export function httpLink(parts: HttpParts): Link {
  return {
    send(endpoint, request, receiver) {
      const exchange = new Exchange(parts, endpoint, receiver);
      void exchange.run(request);
      return () => exchange.end();
    },
    close() {},
  };
}

/** One request and its response. */
class Exchange {
  readonly #parts: HttpParts;
  readonly #endpoint: string;
  readonly #receiver: Receiver;
  readonly #ending = new AbortController();
  #cancelTimer: () => void = () => {};
  #isOver = false;

  constructor(parts: HttpParts, endpoint: string, receiver: Receiver) {
    this.#parts = parts;
    this.#endpoint = endpoint;
    this.#receiver = receiver;
  }

  async run(request: ClientRequest): Promise<void> {
    this.#expectProgress();
    try {
      const response = await this.#parts.fetch(this.#endpoint + clientPath, {
        method: "POST",
        headers: { "content-type": contentType },
        body: bodyOf(request),
        cache: "no-store",
        redirect: "error",
        signal: this.#ending.signal,
      });
      const code = denials[response.status];
      if (code !== undefined && response.headers.get("content-type") === "application/problem+json") {
        const problem: { code?: unknown; detail?: unknown } = Object(await response.json());
        this.#lose(
          problem.code === code
            ? denied(this.#endpoint, { code, detail: String(problem.detail) })
            : unexpected(this.#endpoint, response.status),
        );
      } else if (response.status !== 200 || response.headers.get("content-type") !== contentType) {
        await response.body?.cancel();
        this.#lose(unexpected(this.#endpoint, response.status));
      } else if (request.type === "watch") await this.#readStream(response);
      else this.#answer(new Uint8Array(await response.arrayBuffer()));
    } catch (error) {
      if (isQuorateError(error) && /^QUORATE_(?:TLS_REQUIRED|CERTIFICATE_REFUSED|OPTIONS_INVALID)$/.test(error.code))
        return this.#lose(error);
      this.#lose(lost(this.#endpoint, describe(error), wasRefused(error) ? "none" : "unknown"));
    }
  }

  /** Discards what is still to come. */
  end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#cancelTimer();
    this.#ending.abort();
  }

  async #readStream({ body }: Response): Promise<void> {
    const pieces = new StreamReader(maxFrameBytes);
    const reader = body?.getReader();
    for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
      if (this.#isOver) return;
      this.#expectProgress();
      for (const answer of pieces.push(part.value)) this.#receiver.onAnswer(answer);
    }
    this.#lose(lost(this.#endpoint, "the response has ended", "unknown"));
  }

  /** A node that hangs does not close the connection, and `fetch` would wait for it without limit. */
  #expectProgress(): void {
    const { clock } = this.#parts;
    this.#cancelTimer();
    this.#cancelTimer = clock.schedule(clock.now() + maxSilenceMs, () => {
      this.#lose(lost(this.#endpoint, `no sign of life for ${maxSilenceMs} ms`, "unknown"));
    });
  }

  #answer(answer: Uint8Array): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#cancelTimer();
    this.#receiver.onAnswer(answer);
  }

  #lose(error: QuorateError): void {
    if (this.#isOver) return;
    this.end();
    this.#receiver.onLost(error);
  }
}

function bodyOf(request: ClientRequest): Uint8Array<ArrayBuffer> {
  const { kind, content } = encodeRequest(request);
  const body = new Uint8Array(1 + content.length);
  body[0] = kind;
  body.set(content, 1);
  return body;
}

/** The error for a response that does not come from `@quorate/server`: of a proxy, a login page, another service. */
function unexpected(endpoint: string, status: number): QuorateError {
  const isRefused = status >= 400 && status < 500 && status !== 408;
  return new QuorateError({
    code: "QUORATE_ANSWER_INVALID",
    message: `${endpoint}${clientPath} responded with status ${status}, which is no answer of a node`,
    hint: "check that the endpoint is a node that serves clients over HTTP, and which program answers in between",
    retryable: status >= 500 || status === 408 || status === 429,
    outcome: isRefused ? "none" : "unknown",
    details: { endpoint, status },
  });
}

/** `fetch` wraps the cause: the system's error, or several if it tried several addresses. */
function causesOf(error: unknown): readonly unknown[] {
  if (!(error instanceof Error)) return [error];
  const nested = error instanceof AggregateError ? error.errors : [];
  return [error, ...nested, ...(error.cause === undefined ? [] : causesOf(error.cause))];
}

/** Returns true for the codes with which Node rejects the certificate of a server, before it sends a request. */
export function isUntrusted(code: string): boolean {
  return /^(?:CERT_|UNABLE_TO_|ERR_TLS_CERT_)|SELF_SIGNED/.test(code);
}

function wasRefused(error: unknown): boolean {
  const codes = causesOf(error)
    .map(codeOf)
    .filter((code) => code !== undefined);
  return codes.length > 0 && codes.every((code) => notConnected.has(code) || isUntrusted(code));
}

function describe(error: unknown): string {
  const causes = causesOf(error);
  const code = causes.map(codeOf).find((found) => found !== undefined);
  const last = causes.at(-1);
  const message = last instanceof Error && last.message !== "" ? last.message : String(error);
  return code === undefined || message.includes(code) ? message : `${code}: ${message}`;
}
