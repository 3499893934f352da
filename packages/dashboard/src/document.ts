// The page as one HTML document. The document contains no data and loads no other file, so a server
// can send it to a caller without a token, even as the body of a 401 response.

import { createHash } from "node:crypto";
import { markUrl } from "./mark.ts";

/**
 * Returns the cluster page of a node, with its security headers. The page requests the routes
 * below `v1/` relative to its own address.
 */
export function pageResponse(): Promise<Response> {
  return createResponse("node");
}

/**
 * Returns the cluster page of the demo, with its security headers. The page reads a `Picture` from
 * `api/picture` and posts to `api/actions/{id}`.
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
<link rel="icon" href="${markUrl()}">
<style>${style}</style>
<body data-source="${source}">
<noscript>This page needs JavaScript. The command "quorate status" shows the same facts.</noscript>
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

/** Returns the source expression with which a content security policy allows this inline text. */
function hashSource(text: string): string {
  return `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
}
