// The names that docs/use/route-errors.md leaves to its reader.
import { callersOf } from "@quorate/server/http";
import { state } from "../common.ts";

export { routes } from "../routes.ts";
export const { read } = callersOf(state);
