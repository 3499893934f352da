// Stands in for the "./routes.ts" file that code samples in the documentation import.
import { Hono } from "hono";

export const routes = new Hono();
