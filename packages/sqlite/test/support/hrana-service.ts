// Serves a member's database over Hrana, behind tokens. It opens no socket, so it works in virtual
// time.

import { type Client, createClient, type IntMode } from "@libsql/client";
import { createToken, type RunningService, serve, type ServeOptions } from "@quorate/server";
import { onTestFinished } from "vitest";
import type { Database } from "../../src/database.ts";
import { hrana } from "../../src/hrana/index.ts";

const tokens = { read: createToken(), write: createToken(), admin: createToken() };

type Role = keyof typeof tokens;
type Sending = { readonly path?: string | undefined; readonly signal?: AbortSignal };
type Reply = {
  readonly status: number;
  readonly baton: string | null;
  readonly results: readonly unknown[];
};
type CursorReply = Omit<Reply, "results"> & { readonly entries: readonly unknown[] };

export class HranaService {
  readonly #service: RunningService;

  constructor(service: RunningService) {
    this.#service = service;
  }

  static async start(db: Database, options: ServeOptions = {}): Promise<HranaService> {
    const grants = (["read", "write", "admin"] as const).map((role) => {
      return { name: role, role, hash: tokens[role].hash };
    });
    const routes = hrana(db);
    const service = await serve(db.node, { access: { tokens: grants }, routes, ...options });
    return new HranaService(service);
  }

  /** Returns the real `@libsql/client`. */
  client(role: Role, intMode: IntMode = "number"): Client {
    const fetch = async (request: Request) => this.#service.handle(request);
    const authToken = tokens[role].token;
    const client = createClient({ url: "http://localhost", authToken, fetch, intMode });
    onTestFinished(() => client.close());
    return client;
  }

  /** Sends a body, which is JSON unless it is a string. Returns the status and the JSON. */
  async post(role: Role, body: unknown, sending: Sending = {}): Promise<Reply> {
    const response = await this.#send(role, body, sending);
    return { ...Object(await response.json()), status: response.status };
  }

  /** Sends a body to the cursor. Returns the status, the first line, and the later lines. */
  async cursor(role: Role, body: unknown, sending: Sending = {}): Promise<CursorReply> {
    const response = await this.#send(role, body, { ...sending, path: "/v3/cursor" });
    const lines = (await response.text()).trimEnd().split("\n");
    const [head, ...entries] = lines.map((line) => JSON.parse(line));
    return { ...head, entries, status: response.status };
  }

  async #send(role: Role, body: unknown, { path = "/v2/pipeline", signal }: Sending) {
    const request = new Request(`http://localhost${path}`, {
      method: "POST",
      signal: signal ?? null,
      headers: { authorization: `Bearer ${tokens[role].token}` },
      body: typeof body === "string" ? body : JSON.stringify(body),
    });
    return this.#service.handle(request);
  }
}
