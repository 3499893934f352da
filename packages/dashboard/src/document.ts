// Serves the dashboard as a single HTML document. It doesn't contain cluster data or load other
// files, so it's safe to send to unauthenticated clients, even as the body of a 401 response.

import { createHash } from "node:crypto";
import { demoTranslations } from "./demo-translations.ts";
import { markUrl } from "./mark.ts";

/**
 * Returns a response containing a node's dashboard, with security headers set. The dashboard
 * fetches its data from the `v1/` routes, relative to its own URL.
 *
 * @category Start here
 */
export function pageResponse(): Promise<Response> {
  return createResponse("node");
}

/**
 * Returns a response containing the demo's dashboard, with security headers set. The dashboard
 * fetches a `Picture` from `api/picture` and posts actions to `api/actions/{id}`.
 */
export function demoPageResponse(): Promise<Response> {
  return createResponse("demo");
}

async function createResponse(source: "node" | "demo"): Promise<Response> {
  const { script, style } = await import("./bundle.ts");
  const policy = [
    "default-src 'none'",
    `script-src ${hashSource(script)}`,
    `style-src ${hashSource(style)}`,
    "img-src data:",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ];
  const html = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Quorate</title>
<link rel="icon" href='${markUrl()}'>
<style>${style}</style>
<body data-source="${source}">
<noscript>Enable JavaScript, or run "quorate status" instead.</noscript>
${source === "demo" ? translationsElement() : ""}
<script type="module">${script}</script>
`;
  return new Response(html, {
    headers: {
      "content-type": "text/html; charset=utf-8",
      "content-security-policy": policy.join("; "),
      "x-content-type-options": "nosniff",
      "referrer-policy": "no-referrer",
      "cross-origin-opener-policy": "same-origin",
      "cache-control": "no-store",
    },
  });
}

function translationsElement(): string {
  const pairs = demoTranslations.map(([pattern, replacement]) => [pattern.source, replacement]);
  return `<script type="application/json" id="translations">${JSON.stringify(pairs)}</script>`;
}

/** Returns the Content-Security-Policy hash source that allows the given inline script or style. */
function hashSource(text: string): string {
  return `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
}
