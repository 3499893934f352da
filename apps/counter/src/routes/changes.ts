// `GET /v1/changes/registers` streams a change feed of every register write.

import {
  changeFields,
  changesQuery,
  Hono,
  operation,
  streamChanges,
  validateQuery,
} from "@quorate/server/http";
import * as v from "valibot";
import type { Register } from "../state/registers.ts";
import { registerWrite } from "./registers.ts";

export const changeRoutes: Hono = new Hono();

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
