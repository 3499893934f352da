// Attaches bearer tokens and TLS certificates to requests. Unless the `insecure` option is set, a
// token is never sent in plaintext to anything but a loopback address.

import { QuorateError } from "@quorate/contracts";
import { isLoopback } from "@quorate/contracts/adapter-kit";
import { type FetchFunction, isClientPort } from "./link.ts";
import { platform, readCertificates, type TlsOptions } from "./sockets.ts";

/** Options that control how the client authenticates and which servers it trusts. */
export type Credentials = {
  /**
   * The bearer token. To rotate tokens, pass a function, which is called for every new connection
   * and HTTP request. By default, no token is sent.
   */
  readonly token?: string | (() => string) | undefined;
  /**
   * Allows the token to be sent unencrypted to non-loopback `tcp://` and `http://` endpoints.
   * Defaults to false.
   */
  readonly insecure?: boolean | undefined;
  /** Certificates for `tls://` and `https://` endpoints. Not supported in browsers. */
  readonly tls?: TlsOptions | undefined;
};

/**
 * Returns the token to send to `url`. Throws `QUORATE_TLS_FAILED/required` if it would be sent
 * unencrypted, or `QUORATE_OPTIONS_INVALID` if it's malformed.
 */
export function tokenFor(url: string, { token, insecure }: Credentials): string | undefined {
  if (token === undefined) return undefined;
  const { protocol, host, hostname } = new URL(url);
  if (protocol !== "https:" && protocol !== "tls:" && !isLoopback(hostname) && insecure !== true) {
    const target = `${protocol}//${host}`;
    const message = `refusing to send the token to ${target} because the connection isn't encrypted`;
    const hint =
      "use https:// or tls:// for all nodes, or set the `insecure` option if you trust the network";
    throw new QuorateError({ code: "QUORATE_TLS_FAILED", reason: "required", message, hint });
  }
  const text = typeof token === "function" ? token() : token;
  // The token syntax comes from RFC 6750, section 2.1. The token is secret, so keep it out of the
  // error message.
  const isValid = typeof text === "string" && /^[\w.~+/=-]+$/.test(text);
  // The hello frame on a client port is limited to 1 KiB. HTTP gets a higher limit because browsers
  // may send long signed tokens.
  const maxLength = isClientPort(url) ? 512 : 4096;
  if (isValid && text.length <= maxLength) return text;
  const message =
    `the token must be 1 to ${maxLength} characters long and contain only letters, digits and ` +
    "-._~+/=";
  const hint = "pass the token itself rather than its hash, and remove any line breaks";
  throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}

/**
 * Returns a `fetch` function that attaches the credentials to each request. Throws
 * `QUORATE_TLS_FAILED/unusable` if the certificates can't be used.
 *
 * The returned function rejects if `tokenFor` throws. It doesn't follow redirects, because the new
 * URL would bypass that check. Request bodies must be strings or bytes. If the `fetch` option is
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
    // Use a local variable, because browsers throw if `fetch` is called as a method of another
    // object.
    const send = options.fetch ?? ownFetch ?? fetch;
    return await send(url, request);
  };
}

/**
 * Implements `fetch` on top of `node:https`, because the global `fetch` doesn't accept custom
 * certificates.
 */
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
          request.destroy(new Error(`invalid HTTP status ${status}`));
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
