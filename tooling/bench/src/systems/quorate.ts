// The service with its default configuration, called by the binary client or over HTTP.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import { root } from "../../../checks/src/workspace.ts";
import { httpCallers, jsonRequest } from "../wire.ts";
import type { Member, ReadableStore, System } from "./system.ts";

export interface BatchStore extends ReadableStore {
  readonly putAll: (keys: readonly string[], value: string) => Promise<void>;
}

let isBuilt = false;

/** Builds the service once, and returns its command as users run it. */
export function builtCommand(): readonly string[] {
  const [turbo, env] = [
    join(root, "node_modules/.bin/turbo"),
    { ...process.env, TURBO_TELEMETRY_DISABLED: "1" },
  ];
  const args = ["run", "build", "--filter=@quorate/counter"];
  if (!isBuilt) execFileSync(turbo, args, { cwd: root, encoding: "utf8", env, stdio: "pipe" });
  isBuilt = true;
  return [process.execPath, join(root, "apps/counter/dist/bin.js")];
}

/** `settings` are added to the configuration of each node. */
export function quorate(
  program: () => readonly string[],
  settings: object = {},
): System<BatchStore> {
  return {
    isInstalled: true,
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
      const answer = await fetch(`http://127.0.0.1:${http}/v1/status`);
      const { role, term } = (await answer.json()) as { role: string; term: number }; // the published interface
      return { isLeader: role === "leader", term };
    },
    connect(first, members) {
      const endpoints = [first, ...members].map((member) => `tcp://127.0.0.1:${member.client}`);
      const client = connect<ServiceState>({ endpoints, timeoutMs: 60_000 });
      return {
        put: (_caller, key, value) => client.call.registers.set({ key, value }),
        get: (_caller, key) => client.read.registers.get(key),
        async putAll(keys, value) {
          const results = await client.batch(({ registers: { set } }) =>
            keys.map((key) => set({ key, value })),
          );
          for (const result of results) if (result.status === "rejected") throw result.reason;
        },
        [Symbol.dispose]: () => void client.close(),
      };
    },
  };
}

/** The same servers with one HTTP connection for each caller. A failed write is not repeated. */
export function overHttp(system: System): System {
  return {
    ...system,
    async connect(first, _members, callers) {
      const http = await httpCallers(first.http, callers);
      return {
        ...http,
        put: (caller, key, value) =>
          http.send(caller, jsonRequest(`PUT /v1/registers/${key}`, `{"value":"${value}"}`)),
      };
    },
  };
}

function entryOf({ id, peer, http, client }: Member): readonly [string, object] {
  return [
    id,
    { peer: `127.0.0.1:${peer}`, http: `127.0.0.1:${http}`, client: `127.0.0.1:${client}` },
  ];
}
