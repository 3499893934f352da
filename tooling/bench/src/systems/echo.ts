// Runs the echo server, an HTTP baseline that doesn't store anything.
import { join } from "node:path";
import { Wire } from "../wire.ts";
import type { System } from "./system.ts";

export const echo: System = {
  command: ({ http }) => [
    process.execPath,
    join(import.meta.dirname, "../echo-server.ts"),
    `${http}`,
  ],
  async status({ http }) {
    const wire = await Wire.open(http, () => true);
    wire.close();
    return { isLeader: true, term: 0 };
  },
  connect() {
    throw new Error("the echo server doesn't have a client; use `httpCallers` instead");
  },
};
