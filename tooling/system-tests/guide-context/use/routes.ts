// The names that docs/use/routes.md leaves to its reader.
import type { Handler } from "hono";

export declare const search: Handler;
