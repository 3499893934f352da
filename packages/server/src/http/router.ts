// The router for a node's Hono app.
//
// Hono's default router falls back to a much slower one for the whole app as soon as a fixed path
// lies beside a parameter, as `/v1/changes/registers` does beside `/v1/changes/:definition/:table`.
// We therefore keep the fixed paths away from it.
//
// The fast router can miss a match if a parameter has its own regular expression, as in
// `/:path{.+}/secret`, and that could skip middleware. An app that has one only uses the slow one.

import type { Hono } from "hono";
import { RegExpRouter } from "hono/router/reg-exp-router";
import { SmartRouter } from "hono/router/smart-router";
import { TrieRouter } from "hono/router/trie-router";

type Router = Hono["router"];

export function splitRouter(): Router {
  const fixedPaths = new Set<string>();
  const withAllPaths: Router = new TrieRouter();
  const withPatterns: Router = new SmartRouter({ routers: [new RegExpRouter(), new TrieRouter()] });
  let hasExpressions = false;
  return {
    name: "split",
    add(method, path, handler) {
      withAllPaths.add(method, path, handler);
      hasExpressions ||= path.includes("{");
      if (/[:*]/.test(path)) withPatterns.add(method, path, handler);
      else fixedPaths.add(path);
    },
    match: (method, path) =>
      (hasExpressions || fixedPaths.has(path) ? withAllPaths : withPatterns).match(method, path),
  };
}
