// Declarations that the code samples in docs/tables/routes.md assume exist.
import type { Handler } from "hono";

export declare const logIn: Handler;
export declare const search: Handler;
