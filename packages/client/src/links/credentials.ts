// Adds a token and certificates to requests. A token never travels unencrypted beyond loopback addresses, unless that is allowed.

import { QuorateError } from "@quorate/contracts";
import type { FetchFunction } from "./http.ts";
import { isClientPort } from "./link.ts";
import { platform, readCertificates, type TlsOptions } from "./sockets.ts";

/** How a client identifies itself, and which servers it trusts. */
export type Credentials = {
  /** A function is called for each connection and HTTP request, so that a token can be replaced. Default: none. */
  readonly token?: string | (() => string) | undefined;
  /** Allows sending the token to `tcp://` and `http://` endpoints beyond loopback addresses. Default false. */
  readonly insecure?: boolean | undefined;
  /** Certificates for `tls://` and `https://` endpoints. Not in browsers. */
  readonly tls?: TlsOptions | undefined;
};

/** Returns the token for a URL. Throws `QUORATE_TLS_REQUIRED`, or `QUORATE_OPTIONS_INVALID` if the token is malformed. */
export function tokenFor(url: string, { token, insecure }: Credentials): string | undefined {
  if (token === undefined) return undefined;
  const { protocol, host, hostname } = new URL(url);
  const isLoopback = /^(?:localhost|\[::1\]|127(?:\.\d{1,3}){3})$/.test(hostname);
  if (protocol !== "https:" && protocol !== "tls:" && !isLoopback && insecure !== true) {
    const message = `the token was not sent to ${protocol}//${host}, because it would travel unencrypted`;
    const hint =
      "use https:// or tls:// for all nodes, or the option insecure in a trusted network";
    throw new QuorateError({ code: "QUORATE_TLS_REQUIRED", message, hint });
  }
  const text = typeof token === "function" ? token() : token;
  // RFC 6750, section 2.1. The error does not quote the token.
  const isValid = typeof text === "string" && /^[\w.~+/=-]+$/.test(text);
  // The hello of a client port is small. A page may need room for a signed token of its user.
  const maxLength = isClientPort(url) ? 512 : 4096;
  if (isValid && text.length <= maxLength) return text;
  const message = `the token must have 1 to ${maxLength} letters, digits and characters of -._~+/=`;
  const hint = "use the token itself, not its hash, and remove line breaks";
  throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}

/**
 * Returns a `fetch` that sends the credentials. It rejects with the errors of `tokenFor`, and follows no redirects: each URL is
 * checked. Bodies are text or bytes. With the option `fetch`, `tls` is not used. Throws `QUORATE_TLS_UNUSABLE`.
 */
export function fetchWith(
  options: Credentials & { readonly fetch?: FetchFunction | undefined },
): FetchFunction {
  const https = options.tls && httpsFetch(options.tls);
  return async (url, init) => {
    const token = tokenFor(url, options);
    const identified = token && {
      headers: { ...headersOf(init), authorization: `Bearer ${token}` },
    };
    // Called as a plain function: browsers refuse another `this`.
    const send = options.fetch ?? (url.startsWith("https:") ? https : undefined) ?? fetch;
    return await send(url, { redirect: "manual", ...init, ...identified });
  };
}

/** The global `fetch` has no options for certificates. */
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
        if (status < 200 || status > 599)
          return void request.destroy(new Error(`the status ${status} is not valid`));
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
