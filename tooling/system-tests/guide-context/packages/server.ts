// Declarations that the code samples in packages/server/README.md assume exist.
import type { Hono } from "hono";

export declare const app: Hono;
