// Finds the route of a request. Uses Hono's routers without its application class, whose context takes 2 KiB for each request.

import { RegExpRouter } from "hono/router/reg-exp-router";
import { SmartRouter } from "hono/router/smart-router";
import { TrieRouter } from "hono/router/trie-router";
import { getPath } from "hono/utils/url";
import type { Service } from "./service.ts";
import { problemResponse, requestError } from "./responses/problem.ts";

type Routed = { readonly method: string; readonly path: string };

/** The routes of one interface. If several match a request, the first one counts. */
export class Router<Route extends Routed> {
  readonly #routes = new SmartRouter<Route>({ routers: [new RegExpRouter(), new TrieRouter()] });
  readonly #methods: readonly string[];

  constructor(routes: readonly Route[]) {
    for (const route of routes) this.#routes.add(route.method, route.path, route);
    this.#methods = [...new Set(["HEAD", ...routes.map(({ method }) => method)])].toSorted();
  }

  /** `HEAD` has the route of `GET`. */
  find(request: Request, method: string = request.method): Route | undefined {
    return this.#routes.match(method === "HEAD" ? "GET" : method, getPath(request))[0][0]?.[0];
  }

  /** Returns the problem for a request without a route. */
  refuse(service: Service, request: Request): Response {
    const { method, url } = request;
    const allow = this.#methods
      .filter((other) => this.find(request, other) !== undefined)
      .join(", ");
    if (allow === "")
      return problemResponse(
        service,
        url,
        requestError("QUORATE_ROUTE_NOT_FOUND", "There is no such route."),
      );
    const error = requestError(
      "QUORATE_METHOD_NOT_ALLOWED",
      `${method} is not allowed here; allowed: ${allow}.`,
    );
    return problemResponse(service, url, error, { headers: { allow } });
  }
}
