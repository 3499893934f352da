// The route that exposes each table's change feed.

import { Hono } from "hono";
import * as v from "valibot";
import { plainJson } from "../../json/json-value.ts";
import { scopeOf } from "../context.ts";
import { operation } from "../operation.ts";
import { nameParam } from "../requests/names.ts";
import { changesQuery } from "../requests/parameters.ts";
import { optional } from "../requests/schemas.ts";
import { validateQuery } from "../requests/validators.ts";
import { changeFields } from "../responses/schemas.ts";
import { streamChanges } from "../state.ts";

const write = v.object({
  key: v.string(),
  value: optional(v.unknown(), "Omitted if the key was deleted or has expired."),
});

export function changeRoutes(): Hono {
  return new Hono().get(
    "/v1/changes/:definition/:table",
    operation({
      summary: "Stream every write to a table, without gaps; needs `admin` unless it's published",
      kind: "changes",
      responses: { 200: v.object({ ...changeFields, writes: v.array(write) }) },
    }),
    validateQuery(changesQuery),
    (c) => {
      const table = `${nameParam(c, "definition")}.${nameParam(c, "table")}`;
      scopeOf(c).caller.requireTable(table);
      const membersOf = (value: unknown) => ({ value: plainJson(value) });
      return streamChanges(c, table, { ...c.req.valid("query"), membersOf });
    },
  );
}
