// Runs a Redis primary with two replicas and `appendfsync always`, and provides two clients for it.
//
// `put` sends SET followed by WAIT 1, which ensures that the write is on the primary's disk and in
// one replica's memory. That's a weaker guarantee than consensus provides. WAIT blocks the
// connection, so every caller needs its own. redis-benchmark is faster but can't send WAIT, so its
// writes don't wait for replication.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { type NativeClient, redisBenchmark } from "../native-load.ts";
import { Wire } from "../wire.ts";
import { smallValue, type Store, type System } from "./system.ts";

const waitForOneReplica = "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$5\r\n60000\r\n";
/** Matches the replies to a write and to its wait. Each is a single line or a pair of integers. */
const twoReplies = /^(\*2\r\n.+\r\n.+\r\n|[^*].*\r\n){2}$/;
const durableGrant = /^\*2\r\n:\d+\r\n:1\r\n\*2\r\n:1\r\n:[12]\r\n$/;

export interface RedisStore extends Store {
  /** Adds 1 up to `max`, and resolves once the primary and one replica have fsynced the write. */
  readonly increment: (caller: number, name: string, max: number) => Promise<void>;
}

export const redis: System<RedisStore> = {
  program: "redis-server",
  command({ id, client }, [primary], directory) {
    mkdirSync(join(directory, id));
    const durable = "--appendonly yes --appendfsync always --repl-diskless-sync-delay 0";
    const role = id === primary?.id ? "" : ` --replicaof 127.0.0.1 ${primary?.client}`;
    return [
      ...`--bind 127.0.0.1 --port ${client} --dir ${id} ${durable}${role}`.split(" "),
      "--save",
      "",
    ];
  },
  async status({ client }) {
    const wire = await Wire.open(client, (reply) => reply.endsWith("\r\n"));
    const info = await wire.ask("INFO replication\r\n").finally(() => wire.close());
    return { isLeader: info.match(/state=online/g)?.length === 2, term: 0 };
  },
  async connect({ client }, _members, connections) {
    const open = () => Wire.open(client, (replies) => twoReplies.test(replies));
    const wires = await Promise.all(Array.from({ length: connections }, open));
    return {
      async put(caller, key, value) {
        const set = `*3\r\n$3\r\nSET\r\n${bulkString(key)}${bulkString(value)}`;
        const replies = await wires[caller]?.ask(set + waitForOneReplica);
        if (replies !== "+OK\r\n:1\r\n" && replies !== "+OK\r\n:2\r\n") {
          throw new Error(`unexpected reply from Redis: ${replies}`);
        }
      },
      async increment(caller, name, max) {
        const commands = `${incrementCommand(name, max).join(" ")}\r\nWAITAOF 1 1 60000\r\n`;
        const replies = (await wires[caller]?.ask(commands)) ?? "";
        if (!durableGrant.test(replies)) throw new Error(`unexpected reply from Redis: ${replies}`);
      },
      [Symbol.dispose]: () => wires.forEach((wire) => wire.close()),
    };
  },
};

/** Returns a native client that writes to keys chosen at random from a set of `keys` keys. */
export function redisWrites(keys: number): NativeClient {
  return redisBenchmark(["-r", `${keys}`, "SET", "key-__rand_int__", smallValue]);
}

/** Returns a native client that adds 1 to a counter, up to `max`. */
export function redisIncrements(name: string, max: number): NativeClient {
  return redisBenchmark(incrementCommand(name, max));
}

function incrementCommand(name: string, max: number): readonly string[] {
  return ["INCREX", name, "BYINT", "1", "UBOUND", String(max)];
}

/** Encodes an ASCII string as a Redis bulk string. */
function bulkString(text: string): string {
  return `$${text.length}\r\n${text}\r\n`;
}
