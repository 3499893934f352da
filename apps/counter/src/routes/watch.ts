// `GET /v1/watch` watches a single counter or register, or a page of those that match a prefix.

import {
  checkName,
  Hono,
  operation,
  optional,
  pageQuery,
  requestError,
  streamWatch,
  validateQuery,
} from "@quorate/server/http";
import type { Page } from "@quorate/state";
import * as v from "valibot";
import type { Register } from "../state/registers.ts";
import { counterEvents, counterPage } from "./counters.ts";
import { registerEvents, registerPage } from "./registers.ts";

const events = [...counterEvents, ...registerEvents].map((members) =>
  v.object({ ...members, index: v.pipe(v.number(), v.integer()) }),
);
export const watchRoutes: Hono = new Hono();

watchRoutes.get(
  "/",
  operation({
    summary:
      "Watch a counter, register or prefix, streaming its current state and then each change",
    kind: "watch",
    responses: { 200: v.union(events) },
  }),
  validateQuery({
    counter: optional(v.string(), "The name of the counter to watch."),
    register: optional(v.string(), "The key of the register to watch."),
    counters: optional(v.string(), "Watch counters with this prefix, which can be empty."),
    registers: optional(v.string(), "Watch registers with this prefix, which can be empty."),
    after: pageQuery.after,
    limit: pageQuery.limit,
  }),
  (c) => {
    const { counter, register, counters, registers, after, limit } = c.req.valid("query");
    const given = [counter, register, counters, registers].filter((each) => each !== undefined);
    if (given.length !== 1) {
      const message =
        "Specify exactly one of `counter=NAME`, `register=KEY`, `counters=PREFIX` or " +
        "`registers=PREFIX`.";
      throw requestError("QUORATE_REQUEST_INVALID", message);
    }
    const isPage = counters !== undefined || registers !== undefined;
    if (!isPage && (after !== undefined || limit !== undefined)) {
      const field = after === undefined ? "limit" : "after";
      const message =
        `The "${field}" parameter can only be used with \`counters=PREFIX\` or ` +
        "`registers=PREFIX`.";
      throw requestError("QUORATE_REQUEST_INVALID", message, { field });
    }
    // `streamWatch` results are untyped, so the casts below restore each query's return type.
    if (counter !== undefined) {
      const query = { path: "counters.get", input: checkName(counter) };
      return streamWatch(c, query, (value) => ({ name: counter, value }));
    }
    if (register !== undefined) {
      const query = { path: "registers.get", input: checkName(register) };
      return streamWatch(c, query, (found) => ({
        key: register,
        ...(found as Register | undefined),
      }));
    }
    if (counters !== undefined) {
      const query = { path: "counters.list", input: { prefix: counters, after, limit } };
      return streamWatch(c, query, (page) => counterPage(page as Page<number>));
    }
    const query = { path: "registers.list", input: { prefix: registers, after, limit } };
    return streamWatch(c, query, (page) => registerPage(page as Page<Register>));
  },
);
