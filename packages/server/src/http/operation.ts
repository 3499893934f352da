// How routes are declared: those of applications, with the commands and queries of their state, and those of every service.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import type { Calls, Reads, State } from "@quorate/state";
import { commandCallers, queryCallers } from "@quorate/state/internal";
import type { Role } from "../access/rules.ts";
import type { Service } from "./service.ts";
import { conditionHeaders, hasConditions, readOnCondition } from "./requests/conditions.ts";
import type { Exchange } from "./state.ts";
import {
  checkBody,
  headReader,
  type InputOf,
  isOptional,
  type Operation,
} from "./requests/validators.ts";

/** Answers a request. It may throw any error: the answer is then a problem, or the way to the leader. */
export type Answer = ((exchange: Exchange) => Response | Promise<Response>) & {
  readonly operation?: Operation;
};

/** Returns the answer of a route that every service has. */
export type BuiltInAnswer = (service: Service) => Answer;

type CheckedAnswer<O extends Operation> = (
  exchange: Exchange,
  input: InputOf<O>,
) => Response | Promise<Response>;

/** Options of a route. */
export type RouteOptions = {
  /** The role that a client needs. Default: `read` for GET, otherwise `write`. A command always needs `write`. */
  readonly role?: Role;
};

/** One route, such as `POST` and `/v1/counters/:name/increments`. */
export type Route = RouteOptions & {
  readonly method: string;
  readonly path: string;
  readonly answer: Answer;
};

const methods = ["get", "post", "put", "patch", "delete"] as const;

/** Takes routes: `http.get("/v1/counters/:name", answer)`. With an operation, requests are checked before `answer` is called. */
export type RouteTable = {
  readonly [Method in (typeof methods)[number]]: {
    <const O extends Operation>(path: string, operation: O, answer: CheckedAnswer<O>): void;
    (path: string, answer: Answer, options?: RouteOptions): void;
  };
};

/**
 * Declares the routes of an application. `call` and `read` have the commands and queries of the state. Their last argument is the
 * exchange, which has the idempotency key and the consistency level that the request asks for.
 */
export type DeclareRoutes<S extends State> = (
  http: RouteTable,
  call: Calls<S, Exchange>,
  read: Reads<S, Exchange>,
) => void;

/** Returns the routes that an application declares. */
export function routesOf<S extends State>(state: S, declare: DeclareRoutes<S>): readonly Route[] {
  checkArgument(shape.anyObject, "state", state);
  checkArgument(shape.callback, "declare", declare);
  const routes: Route[] = [];
  const takers = methods.map((name) => {
    const method = name.toUpperCase();
    const take = (
      path: string,
      first: Answer | Operation,
      second?: RouteOptions | CheckedAnswer<Operation>,
    ): void => {
      if (typeof first === "function" && typeof second !== "function") {
        routes.push({ ...second, method, path, answer: first });
      } else if (typeof first === "object" && typeof second === "function") {
        routes.push(checkedRoute([method, path], first, second));
      } else {
        const message = `the route ${method} ${path} needs one function that answers it`;
        throw new QuorateError({ code: "QUORATE_ARGUMENT_INVALID", message });
      }
    };
    return [name, take];
  });
  declare(
    Object.fromEntries(takers) as RouteTable, // one function for each method
    commandCallers(state, (call, exchange?: Exchange) => exchangeOf(exchange).call(call)),
    queryCallers(state, (call, exchange?: Exchange) => exchangeOf(exchange).read(call)),
  );
  return routes;
}

/** Returns a route that checks its requests by the operation. */
export function checkedRoute<const O extends Operation>(
  [method, path]: readonly [method: string, path: string],
  operation: O,
  answer: CheckedAnswer<O>,
): Route {
  const { role } = operation;
  return { method, path, ...(role && { role }), answer: checked(operation, answer) };
}

/** Declares an answer that every service has. Its requests are checked by the operation. */
export function builtIn<const O extends Operation>(
  operation: O,
  answer: (service: Service, request: Request, input: InputOf<O>) => Response | Promise<Response>,
): BuiltInAnswer {
  return (service) => checked(operation, ({ request }, input) => answer(service, request, input));
}

function checked<O extends Operation>(operation: O, answer: CheckedAnswer<O>): Answer {
  const { body } = operation;
  const readHead = headReader(operation);
  const members = typeof body === "object" ? Object.keys(body) : [];
  let options: { readonly mayBeEmpty: boolean } | undefined;
  const respond: Answer = (exchange) => {
    // The outputs of the schemas of query and headers; those of the body are added below.
    const input = readHead(exchange.request) as InputOf<O> & object;
    if (typeof body !== "object") return answer(exchange, input);
    options ??= { mayBeEmpty: Object.values(body).every(isOptional) };
    return exchange
      .body(members, options)
      .then((sent) => answer(exchange, Object.assign(input, checkBody(body, sent))));
  };
  const listsConditions = Object.keys(conditionHeaders).some((name) => operation.headers?.[name]);
  if (operation.kind !== "read" || listsConditions) return Object.assign(respond, { operation });
  const read: Answer = (exchange) =>
    hasConditions(exchange.request)
      ? readOnCondition(exchange.request, () => respond(exchange))
      : respond(exchange);
  return Object.assign(read, { operation });
}

function exchangeOf(exchange: Exchange | undefined): Exchange {
  if (exchange === undefined)
    throw new Error("give the exchange of the request as the last argument");
  return exchange;
}
