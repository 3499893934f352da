// The file that documents import as "./routes.ts".
import { Hono } from "hono";

export const routes = new Hono();
