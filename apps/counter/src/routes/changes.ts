// `GET /v1/changes/registers`: the feed of every write to a register.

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
    summary: "Follow every write of the registers with a prefix, without a gap",
    kind: "changes",
    responses: { 200: v.object({ ...changeFields, writes: v.array(registerWrite) }) },
  }),
  validateQuery(changesQuery),
  (c) => {
    const membersOf = (value: unknown) => value as Register; // the type of this table's values
    return streamChanges(c, "registers.registers", { ...c.req.valid("query"), membersOf });
  },
);
