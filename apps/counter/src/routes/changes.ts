// The route that follows every write of registers.

import { changeMembers, changesQuery, type RouteTable } from "@quorate/server/http";
import * as v from "valibot";
import type { Register } from "../state/registers.ts";
import { registerWrite } from "./registers.ts";

const operation = {
  summary: "Follow every write of the registers with a prefix, without a gap",
  kind: "changes",
  query: changesQuery,
  responses: { 200: v.object({ ...changeMembers, writes: v.array(registerWrite) }) },
} as const;

export function changesRoute(http: RouteTable): void {
  const membersOf = (register: unknown) => register as Register; // the value of this table
  http.get("/v1/changes/registers", operation, (exchange, query) =>
    exchange.changes("registers.registers", { ...query, membersOf }),
  );
}
