// Every command and query of a state in plain JSON, for people and programs in any language. Needs no route of the application.

import * as v from "valibot";
import type { Exchange } from "../state.ts";
import { plainJson } from "../../json/json-value.ts";
import { type Operation, optional } from "../requests/validators.ts";
import { answerSchema } from "../responses/schemas.ts";
import { checkedRoute, type Route } from "../operation.ts";

const result = { answer: v.optional(v.unknown()) };
const responses = { 200: answerSchema(result) };
const query = { input: optional(v.string(), "The input of the query, as JSON.") };
const body = "application/json";
const call: Operation = {
  summary: "Call any command; the body is its input",
  kind: "write",
  body,
  responses,
};
const read: Operation = { summary: "Answer any query", role: "read", kind: "read", responses };
const events = { 200: v.object({ ...result, index: v.number() }) };
const watch: Operation = { summary: "Watch any query", kind: "watch", query, responses: events };

/** The routes of commands, queries and watches, by the names of the state. */
export const callRoutes: readonly Route[] = [
  checkedRoute(["POST", "/v1/call/:definition/:command"], call, async (exchange) =>
    answered(
      exchange,
      await exchange.call({ path: pathOf(exchange, "command"), input: await exchange.value() }),
    ),
  ),
  checkedRoute(["POST", "/v1/read/:definition/:query"], { ...read, body }, async (exchange) =>
    answered(
      exchange,
      await exchange.read({ path: pathOf(exchange, "query"), input: await exchange.value() }),
    ),
  ),
  checkedRoute(["GET", "/v1/read/:definition/:query"], { ...read, query }, async (exchange) =>
    answered(exchange, await exchange.read(queryOf(exchange))),
  ),
  checkedRoute(["GET", "/v1/watch/:definition/:query"], watch, (exchange) =>
    exchange.events(queryOf(exchange), (answer) => ({ answer: plainJson(answer) })),
  ),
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
