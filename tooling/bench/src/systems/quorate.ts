// Runs the counter service with its default configuration apart from a longer idle timeout, and
// provides binary and HTTP clients for it.
import assert from "node:assert";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import { root } from "@quorate/repo/workspace";
import type { HttpClient } from "../native-load.ts";
import { httpCallers, jsonRequest } from "../wire.ts";
import { type Member, smallValue, type Store, type System } from "./system.ts";

export interface ServiceStore extends Store {
  /** Performs a linearizable read. */
  readonly get: (caller: number, key: string) => Promise<unknown>;
  readonly increment: (caller: number, name: string, max?: number) => Promise<unknown>;
  readonly putAll: (caller: number, keys: readonly string[], value: string) => Promise<void>;
}

/** HTTP benchmarks keep their connections, which are idle while other benchmarks take turns. */
const KEEP_ALIVE_MS = 3_600_000;

/**
 * Skip the build during tests. The packages have already been built, and rewriting `dist` could
 * break other tests that are using it.
 */
let isBuilt = process.env["QUORATE_BUILT"] === "true";

/**
 * Builds the counter service, the SQLite packages and their dependencies. Later calls do nothing.
 */
export function build(): void {
  if (isBuilt) return;
  const turbo = join(root, "node_modules/.bin/turbo");
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: "1" };
  const args = ["run", "build", "--filter=@quorate/counter...", "--filter=@quorate/*sqlite*..."];
  execFileSync(turbo, args, { cwd: root, encoding: "utf8", env, stdio: "pipe" });
  isBuilt = true;
}

/** Builds the counter service and returns the same command line that users would run. */
export function builtCommand(): readonly string[] {
  build();
  return [process.execPath, join(root, "apps/counter/dist/bin.js")];
}

/**
 * Returns a `System` for the counter service. `program` supplies the command line for starting it,
 * and `settings` is merged into each node's configuration.
 */
export function quorate(
  program: () => readonly string[],
  settings: object = {},
): System<ServiceStore> {
  return {
    command({ id }, members, directory) {
      const config = {
        cluster: "bench",
        id,
        data: id,
        http: { keepAliveTimeoutMs: KEEP_ALIVE_MS },
        members: Object.fromEntries(members.map(entryOf)),
      };
      writeFileSync(join(directory, `${id}.json`), JSON.stringify({ ...config, ...settings }));
      return [...program(), "start", "--config", `${id}.json`];
    },
    async status({ http }) {
      const response = await fetch(`http://127.0.0.1:${http}/v1/status`);
      // The cast is safe because these fields are part of the public HTTP API.
      const { role, term } = (await response.json()) as { role: string; term: number };
      return { isLeader: role === "leader", term };
    },
    connect(first, members, connections) {
      const endpoints = [first, ...members].map((member) => `tcp://127.0.0.1:${member.client}`);
      const open = () => connect<ServiceState>({ endpoints, timeoutMs: 60_000 });
      const clients = Array.from({ length: connections }, open);
      const of = (caller: number) => clients[caller % connections] ?? assert.fail();
      return {
        put: (caller, key, value) => of(caller).call.registers.set({ key, value }),
        get: (caller, key) => of(caller).read.registers.get(key),
        increment: (caller, name, max) =>
          of(caller).call.counters.add(max === undefined ? { name, by: 1 } : { name, by: 1, max }),
        async putAll(caller, keys, value) {
          const results = await of(caller).batch(({ registers: { set } }) =>
            keys.map((key) => set({ key, value })),
          );
          for (const result of results) if (result.status === "rejected") throw result.reason;
        },
        [Symbol.dispose]: () => clients.forEach((client) => void client.close()),
      };
    },
  };
}

/**
 * Wraps a system so that each caller uses its own HTTP connection. Failed writes aren't retried.
 */
export function overHttp(system: System): System {
  return {
    ...system,
    async connect(first, _members, connections) {
      const http = await httpCallers(first.http, connections);
      return {
        ...http,
        put: (caller, key, value) =>
          http.send(caller, jsonRequest(`PUT /v1/registers/${key}`, `{"value":"${value}"}`)),
      };
    },
  };
}

/**
 * A native client that writes a single key over HTTP/1.1. Each in-flight request needs its own
 * connection.
 */
export const httpWrites: HttpClient = ({ http }, send) => {
  const request = {
    url: `http://127.0.0.1:${http}/v1/registers/key-0`,
    flags: ["--h1", "--header=:method: PUT", "--header=content-type: application/json"],
    body: JSON.stringify({ value: smallValue }),
  };
  return send(request);
};

/** A native client that sends linearizable reads for a single key over HTTP/1.1. */
export const httpReads: HttpClient = async ({ http }, send) => {
  const path = "/v1/registers/key-0";
  using writer = await httpCallers(http, 1);
  await writer.send(0, jsonRequest(`PUT ${path}`, JSON.stringify({ value: smallValue })));
  return await send({ url: `http://127.0.0.1:${http}${path}`, flags: ["--h1"] });
};

function entryOf({ id, peer, http, client }: Member): readonly [string, object] {
  return [
    id,
    { peer: `127.0.0.1:${peer}`, http: `127.0.0.1:${http}`, client: `127.0.0.1:${client}` },
  ];
}
