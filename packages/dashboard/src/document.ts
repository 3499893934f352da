// The page as one HTML document. It contains no data and loads no other file, so it can be the body of a 401 response.

import { createHash } from "node:crypto";

const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><path d="M16 1 29 8.5v15L16 31 3 23.5v-15z" fill="#14897f"/></svg>`;

/**
 * Returns the page with its security headers. With the source `node`, the page reads `v1/status` and `v1/events` relative to its
 * own address. With `demo`, it reads a `Picture` from `api/picture` and posts to `api/actions/{id}`.
 */
export async function pageResponse(source: "node" | "demo" = "node"): Promise<Response> {
  const { script, style } = await import("./bundle.ts");
  const hashOf = (text: string): string =>
    `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
  const allowed = `script-src ${hashOf(script)}; style-src ${hashOf(style)}; img-src data:; connect-src 'self'`;
  const html = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Quorate</title>
<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(icon)}">
<style>${style}</style>
<body data-source="${source}">
<noscript>This page needs JavaScript. The command "quorate status" shows the same facts.</noscript>
<script type="module">${script}</script>
`;
  return new Response(html, {
    headers: {
      "content-type": "text/html; charset=utf-8",
      "content-security-policy": `default-src 'none'; ${allowed}; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`,
      "x-content-type-options": "nosniff",
      "referrer-policy": "no-referrer",
      "cross-origin-opener-policy": "same-origin",
      "cache-control": "no-store",
    },
  });
}
