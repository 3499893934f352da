// The change feed of every table of a state. Needs no route of the application.

import * as v from "valibot";
import { plainJson } from "../../json/json-value.ts";
import { optional } from "../requests/validators.ts";
import { checkedRoute, type Route } from "../operation.ts";

type Text = v.GenericSchema<string | undefined, string | undefined>;

/** The query of a route that returns `exchange.changes`. */
export const changesQuery: { readonly after: Text; readonly prefix: Text } = {
  after: optional(v.string(), "A cursor. Without it, the feed begins with a copy."),
  prefix: optional(v.string(), "Only keys that begin with this text."),
};

/** The members of an event of `exchange.changes`, besides `writes`. */
export const changeMembers: v.ObjectEntries = {
  beginsCopy: optional(v.literal(true), "The first part of a copy: discard all earlier records."),
  cursor: optional(v.string(), "Continues after this event. Absent until a copy is complete."),
};

const write = v.object({
  key: v.string(),
  value: optional(v.unknown(), "Absent if the key was deleted or has expired."),
});
const operation = {
  summary: "Follow every write of any table, without a gap",
  kind: "changes",
  query: changesQuery,
  responses: { 200: v.object({ ...changeMembers, writes: v.array(write) }) },
} as const;

export const changesRoute: Route = checkedRoute(
  ["GET", "/v1/changes/:definition/:table"],
  operation,
  (exchange, query) => {
    const table = `${exchange.parameter("definition")}.${exchange.parameter("table")}`;
    const membersOf = (value: unknown) => ({ value: plainJson(value) });
    return exchange.changes(table, { ...query, membersOf });
  },
);
