// The routes under `/v1/changes` stream every write to counters or registers.

import {
  changeFields,
  changesQuery,
  Hono,
  operation,
  optional,
  streamChanges,
  validateQuery,
} from "@quorate/server/http";
import * as v from "valibot";
import type { Register } from "../state/registers.ts";
import { registerWrite } from "./registers.ts";

const counterWrite = v.object({
  key: v.pipe(v.string(), v.description("The counter's name.")),
  value: optional(
    v.pipe(v.number(), v.integer()),
    "Omitted if the counter was deleted or has expired.",
  ),
});

export const changeRoutes: Hono = new Hono();

changeRoutes.get(
  "/counters",
  operation({
    summary: "Stream every write to counters that match a prefix, with no gaps",
    kind: "changes",
    responses: { 200: v.object({ ...changeFields, writes: v.array(counterWrite) }) },
  }),
  validateQuery(changesQuery),
  (c) => {
    const membersOf = (value: unknown) => ({ value });
    return streamChanges(c, "counters.counters", { ...c.req.valid("query"), membersOf });
  },
);

changeRoutes.get(
  "/registers",
  operation({
    summary: "Stream every write to registers that match a prefix, with no gaps",
    kind: "changes",
    responses: { 200: v.object({ ...changeFields, writes: v.array(registerWrite) }) },
  }),
  validateQuery(changesQuery),
  (c) => {
    const membersOf = (value: unknown) => value as Register; // this table only stores registers
    return streamChanges(c, "registers.registers", { ...c.req.valid("query"), membersOf });
  },
);
