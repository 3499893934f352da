// The names that packages/server/README.md leaves to its reader.
import type { Hono } from "hono";

export declare const app: Hono;
