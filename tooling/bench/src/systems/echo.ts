// A server that stores nothing. A write is one round trip over TCP.
import { join } from "node:path";
import { Wire } from "../wire.ts";
import { smallValue, type System } from "./system.ts";

export const echo: System = {
  command: ({ http, client }) => [
    process.execPath,
    join(import.meta.dirname, "../echo-server.ts"),
    `${http}`,
    `${client}`,
  ],
  async status({ client }) {
    const wire = await Wire.open(client, () => true);
    wire.close();
    return { isLeader: true, term: 0 };
  },
  async connect({ client }) {
    const wire = await Wire.open(client, ({ length }) => length === smallValue.length);
    return { put: (_caller, _key, value) => wire.ask(value), [Symbol.dispose]: () => wire.close() };
  },
};
