// Serves an application's routes to callers with each role, with and without a user.

import { onTestFinished } from "vitest";
import { type CallerDetails, hashToken, serve, type ServeOptions } from "../../src/index.ts";
import type { Role } from "../../src/access/rules.ts";
import { singleMember } from "./single-member.ts";

export const ann = { cookie: "user=ann" };

/** Only recognizes {@link ann}. */
export const authorize = {
  identify: ({ headers }: CallerDetails) =>
    headers.get("cookie") === ann.cookie ? { id: "ann" } : undefined,
  allow: () => true,
};

/** Gives each role a token of the same name. */
export function accessFor(...roles: Role[]) {
  return { tokens: roles.map((role) => ({ name: role, role, hash: hashToken(role) })) };
}

export function as(token: string) {
  return { authorization: `Bearer ${token}` };
}

export async function serveRoutes(options: ServeOptions) {
  const node = await singleMember();
  onTestFinished(() => node.close());
  const service = await serve(node, { http: 0, ...options });
  onTestFinished(() => service.close());
  const send = async (line: string, headers = {}, form?: Record<string, string>) => {
    const [method = "", path = ""] = line.split(" ");
    const body = form === undefined ? null : new URLSearchParams(form);
    const response = await fetch(`${service.url}${path}`, { method, headers, body });
    return { status: response.status, body: await response.text() };
  };
  return { send, service };
}
