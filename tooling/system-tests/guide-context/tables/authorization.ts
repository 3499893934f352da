// Declarations that the code samples in docs/tables/authorization.md assume exist.
import type { Hono } from "@quorate/server/http";

export declare const sessions: { userOf(cookie: string | null): { id: string } | undefined };
export declare const routes: Hono;
export declare function logIn(): Response;
