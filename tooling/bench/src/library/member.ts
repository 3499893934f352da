// A key-value store node built on `RaftNode` with the default options, which generates its own
// load. `member.go` is the equivalent program for hashicorp/raft.
//
// Usage: `member SETTINGS_AS_JSON`
import { buffer } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { type CommittedCommand, RaftNode, type StateMachine } from "@quorate/raft";
import { pack, unpack } from "msgpackr";
import { serveActions } from "../control-port.ts";
import { type Adapters, loadStorage, loadTransport } from "./adapters.ts";

export interface Settings {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly controlPort: number;
  readonly adapters: Adapters;
}

/** Describes a workload, which stops after `forMs` or `maxCalls`, whichever comes first. */
export interface Plan {
  readonly operation: "write" | "forward" | "read";
  readonly inFlight: number;
  readonly commandBytes: number;
  readonly keys: number;
  readonly forMs: number;
  readonly maxCalls: number;
}

export type Actions = typeof actions;

/** Stores each command using its first four bytes as the key. */
class Store implements StateMachine<number, Uint8Array | undefined, number> {
  #values = new Map<number, Uint8Array>();

  apply(commands: readonly CommittedCommand[]) {
    return commands.map(({ data }) => {
      const key = new DataView(data.buffer, data.byteOffset).getUint32(0);
      this.#values.set(key, data);
      return this.#values.size;
    });
  }
  query(key: number) {
    return this.#values.get(key);
  }
  snapshot() {
    return pack([...this.#values]);
  }
  async restore(chunks: AsyncIterable<Uint8Array>) {
    this.#values = new Map(unpack(await buffer(chunks)));
  }
}

const { id, members, controlPort, adapters }: Settings = JSON.parse(process.argv[2] ?? "");
const node = await RaftNode.start({
  id,
  members,
  storage: await loadStorage(adapters, id),
  transport: await loadTransport(adapters),
  stateMachine: new Store(),
});

const actions = { status, load };
serveActions(actions, controlPort);

function status() {
  const { role, term, lastApplied } = node.currentStatus();
  return { isLeader: role === "leader", term, lastApplied };
}

/**
 * Runs a workload. Unlike `closedLoop`, this doesn't record latencies, because sorting them would
 * block the node's event loop.
 */
async function load(plan: Plan) {
  const start = performance.now();
  let calls = 0;
  let failed = 0;
  const runCaller = async (): Promise<void> => {
    while (calls < plan.maxCalls && performance.now() - start < plan.forMs) {
      calls += 1;
      try {
        await call(plan, calls % plan.keys);
      } catch {
        failed += 1;
        await delay(20);
      }
    }
  };
  await Promise.all(Array.from({ length: plan.inFlight }, runCaller));
  return { succeeded: calls - failed, failed, elapsedMs: performance.now() - start };
}

function call({ operation, commandBytes }: Plan, key: number): Promise<unknown> {
  if (operation === "read") return node.query(key);
  const command = Buffer.allocUnsafe(commandBytes).fill(0);
  command.writeUInt32BE(key);
  return operation === "forward" ? node.propose(command, { forward: true }) : node.propose(command);
}
