// The names that docs/tables/routes.md leaves to its reader.
import type { Handler } from "hono";

export declare const search: Handler;
