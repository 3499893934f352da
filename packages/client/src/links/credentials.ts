// Adds a token and certificates to requests. Without the option `insecure`, a token is sent
// unencrypted only to loopback addresses.

import { QuorateError } from "@quorate/contracts";
import { isLoopback } from "@quorate/contracts/adapter-kit";
import { type FetchFunction, isClientPort } from "./link.ts";
import { platform, readCertificates, type TlsOptions } from "./sockets.ts";

/** How a client identifies itself, and which servers it trusts. */
export type Credentials = {
  /**
   * The bearer token. A function is called for each connection and HTTP request, so it can return a
   * new token. Default: none.
   */
  readonly token?: string | (() => string) | undefined;
  /**
   * Allows sending the token to `tcp://` and `http://` endpoints beyond loopback addresses. Default
   * false.
   */
  readonly insecure?: boolean | undefined;
  /** Certificates for `tls://` and `https://` endpoints. Not in browsers. */
  readonly tls?: TlsOptions | undefined;
};

/**
 * Returns the token for a URL. Throws `QUORATE_TLS_FAILED/required`, or `QUORATE_OPTIONS_INVALID`
 * if the token is malformed.
 */
export function tokenFor(url: string, { token, insecure }: Credentials): string | undefined {
  if (token === undefined) return undefined;
  const { protocol, host, hostname } = new URL(url);
  if (protocol !== "https:" && protocol !== "tls:" && !isLoopback(hostname) && insecure !== true) {
    const target = `${protocol}//${host}`;
    const message = `the token was not sent to ${target}, because it would travel unencrypted`;
    const hint =
      "use https:// or tls:// for all nodes, or the option insecure in a trusted network";
    throw new QuorateError({ code: "QUORATE_TLS_FAILED", reason: "required", message, hint });
  }
  const text = typeof token === "function" ? token() : token;
  // RFC 6750, section 2.1. The error does not quote the token.
  const isValid = typeof text === "string" && /^[\w.~+/=-]+$/.test(text);
  // The hello of a client port has only 1 KiB. Over HTTP, a page may send a long signed token.
  const maxLength = isClientPort(url) ? 512 : 4096;
  if (isValid && text.length <= maxLength) return text;
  const message = `the token must have 1 to ${maxLength} letters, digits and characters of -._~+/=`;
  const hint = "use the token itself, not its hash, and remove line breaks";
  throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}

/**
 * Returns a `fetch` that sends the credentials. Throws `QUORATE_TLS_FAILED/unusable`.
 *
 * The returned function rejects with the errors of `tokenFor`. It follows no redirects, because
 * their URLs would escape that check. Bodies must be strings or bytes. If the option `fetch` is
 * set, `tls` is ignored.
 */
export function fetchWith(
  options: Credentials & { readonly fetch?: FetchFunction | undefined },
): FetchFunction {
  const https = options.tls && httpsFetch(options.tls);
  return async (url, init) => {
    const token = tokenFor(url, options);
    const request: RequestInit = { redirect: "manual", ...init };
    if (token !== undefined) {
      request.headers = { ...headersOf(init), authorization: `Bearer ${token}` };
    }
    const ownFetch = url.startsWith("https:") ? https : undefined;
    // Browsers throw if `fetch` is called as a method of another object.
    const send = options.fetch ?? ownFetch ?? fetch;
    return await send(url, request);
  };
}

/** Returns a `fetch` on top of `node:https`. The global `fetch` has no options for certificates. */
function httpsFetch(tls: TlsOptions): FetchFunction {
  const certificates = readCertificates(tls);
  return (url, init) =>
    new Promise((resolve, reject) => {
      const { method, body, signal } = init;
      const options = {
        ...tls,
        ...certificates(),
        method,
        headers: headersOf(init),
        signal: signal ?? undefined,
      };
      const request = platform().getBuiltinModule("node:https").request(url, options);
      request.on("error", (error) => reject(signal?.aborted === true ? signal.reason : error));
      request.once("response", (incoming) => {
        const { statusCode: status = 0 } = incoming;
        if (status < 200 || status > 599) {
          request.destroy(new Error(`the status ${status} is not valid`));
          return;
        }
        const headers = Object.entries(incoming.headers).map(([name, value]): [string, string] => [
          name,
          String(value),
        ]);
        const isEmpty = [204, 205, 304].includes(status);
        if (isEmpty) incoming.resume();
        const { Readable } = platform().getBuiltinModule("node:stream");
        resolve(new Response(isEmpty ? null : Readable.toWeb(incoming), { status, headers }));
      });
      request.end(body ?? undefined);
    });
}

function headersOf({ headers }: RequestInit): Record<string, string> {
  return Object.fromEntries(new Headers(headers));
}
