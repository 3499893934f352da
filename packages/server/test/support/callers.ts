// The commands and queries of the test state, for Hono handlers.

import { callersOf } from "../../src/http/index.ts";
import { shop } from "./cluster.ts";

export const { call, read } = callersOf(shop);
