// The route that watches a counter, a register, or a page of those with a prefix.

import { optional, pageQuery, requestError, type RouteTable } from "@quorate/server/http";
import { checkName } from "@quorate/server/internal";
import type { Page } from "@quorate/state";
import * as v from "valibot";
import type { Register } from "../state/registers.ts";
import { counterEvents, counterPage } from "./counters.ts";
import { registerEvents, registerPage } from "./registers.ts";

const events = [...counterEvents, ...registerEvents].map((members) =>
  v.object({ ...members, index: v.number() }),
);
const operation = {
  summary: "Watch one counter, one register, or one prefix: the state now, and after each change",
  kind: "watch",
  query: {
    counter: optional(v.string(), "The name of a counter."),
    register: optional(v.string(), "The key of a register."),
    counters: optional(v.string(), "A prefix of counters; may be empty."),
    registers: optional(v.string(), "A prefix of registers; may be empty."),
    after: pageQuery.after,
    limit: pageQuery.limit,
  },
  responses: { 200: v.union(events) },
} as const;

export function watchRoute(http: RouteTable): void {
  http.get("/v1/watch", operation, (exchange, { after, limit, ...selected }) => {
    const [[kind, key = ""] = [], ...others] = Object.entries(selected);
    if (kind === undefined || others.length > 0) {
      const message =
        "The query needs one of counter=NAME, register=KEY, counters=PREFIX and registers=PREFIX.";
      throw requestError("QUORATE_REQUEST_INVALID", message);
    }
    // Each `as` names the type of the query's answer.
    const list = { path: `${kind}.list`, input: { prefix: key, after, limit } };
    if (kind === "counters")
      return exchange.events(list, (page) => counterPage(page as Page<number>));
    if (kind === "registers")
      return exchange.events(list, (page) => registerPage(page as Page<Register>));
    const get = { path: `${kind}s.get`, input: checkName(key) };
    if (kind === "counter") return exchange.events(get, (value) => ({ name: key, value }));
    return exchange.events(get, (register) => ({ key, ...(register as Register | undefined) }));
  });
}
