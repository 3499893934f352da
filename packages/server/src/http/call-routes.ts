// Every command and query of a state in plain JSON, for people and programs in any language. Needs no route of the application.

import type { Exchange } from "./exchange.ts";
import { plainJson } from "./plain-json.ts";
import type { Route } from "./routes.ts";

/** The routes of commands, queries and watches, by the names of the state. */
export const callRoutes: readonly Route[] = [
  {
    method: "POST",
    path: "/v1/call/:definition/:command",
    answer: async (exchange) => {
      const call = { path: pathOf(exchange, "command"), input: await exchange.value() };
      return answered(exchange, await exchange.call(call));
    },
  },
  {
    method: "POST",
    path: "/v1/read/:definition/:query",
    role: "read",
    answer: async (exchange) => {
      const call = { path: pathOf(exchange, "query"), input: await exchange.value() };
      return answered(exchange, await exchange.read(call));
    },
  },
  {
    method: "GET",
    path: "/v1/read/:definition/:query",
    answer: async (exchange) => answered(exchange, await exchange.read(queryOf(exchange))),
  },
  {
    method: "GET",
    path: "/v1/watch/:definition/:query",
    answer: (exchange) => exchange.events(queryOf(exchange), (answer) => ({ answer: plainJson(answer) })),
  },
];

function queryOf(exchange: Exchange): { readonly path: string; readonly input: unknown } {
  return { path: pathOf(exchange, "query"), input: exchange.valueInUrl("input") };
}

function pathOf(exchange: Exchange, kind: "command" | "query"): string {
  return `${exchange.parameter("definition")}.${exchange.parameter(kind)}`;
}

/** Without the member `answer` if the command or query returned `undefined`. */
function answered(exchange: Exchange, answer: unknown): Response {
  return exchange.answer({ answer: plainJson(answer) });
}
