// The service with its default configuration, called by the binary client or over HTTP.
import assert from "node:assert";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import { root } from "@quorate/repo/workspace";
import { h2load, type NativeClient } from "../native-load.ts";
import { httpCallers, jsonRequest } from "../wire.ts";
import { type Member, smallValue, type Store, type System } from "./system.ts";

export interface ServiceStore extends Store {
  /** A linearizable read. */
  readonly get: (caller: number, key: string) => Promise<unknown>;
  readonly increment: (caller: number, name: string) => Promise<unknown>;
  readonly putAll: (caller: number, keys: readonly string[], value: string) => Promise<void>;
}

let isBuilt = false;

/** Builds the service, the packages for SQLite and the packages that they use, once. */
export function build(): void {
  if (isBuilt) return;
  const turbo = join(root, "node_modules/.bin/turbo");
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: "1" };
  const args = ["run", "build", "--filter=@quorate/counter...", "--filter=@quorate/*sqlite*..."];
  execFileSync(turbo, args, { cwd: root, encoding: "utf8", env, stdio: "pipe" });
  isBuilt = true;
}

/** Builds the service, and returns its command as users run it. */
export function builtCommand(): readonly string[] {
  build();
  return [process.execPath, join(root, "apps/counter/dist/bin.js")];
}

/**
 * Describes the service. `program` returns the command line that starts it. `settings` are added to
 * the configuration of each node.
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
        members: Object.fromEntries(members.map(entryOf)),
      };
      writeFileSync(join(directory, `${id}.json`), JSON.stringify({ ...config, ...settings }));
      return [...program(), "start", "--config", `${id}.json`];
    },
    async status({ http }) {
      const response = await fetch(`http://127.0.0.1:${http}/v1/status`);
      // These fields are part of the published HTTP API.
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
        increment: (caller, name) => of(caller).call.counters.add({ name, by: 1 }),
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

/** The same servers with one HTTP connection for each caller. A failed write is not retried. */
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

/** A client in C that writes one key over HTTP/1.1. Each request needs its own connection. */
export const httpWrites: NativeClient = ({ http }, plan) => {
  const request = {
    url: `http://127.0.0.1:${http}/v1/registers/key-0`,
    flags: ["--h1", "--header=:method: PUT", "--header=content-type: application/json"],
    body: JSON.stringify({ value: smallValue }),
  };
  return h2load(request, plan);
};

function entryOf({ id, peer, http, client }: Member): readonly [string, object] {
  return [
    id,
    { peer: `127.0.0.1:${peer}`, http: `127.0.0.1:${http}`, client: `127.0.0.1:${client}` },
  ];
}
