// Runs the same key-value store on both `RaftNode` and hashicorp/raft. Load is generated inside the
// nodes, so neither system has a client.
import assert from "node:assert";
import { type Ask, askForAction } from "../control-port.ts";
import type { Adapters } from "../library/adapters.ts";
import { compiledMember } from "../library/compile-member.ts";
import type { Actions, Settings } from "../library/member.ts";
import { Wire } from "../wire.ts";
import { build } from "./quorate.ts";
import { Deployment, type Member, type System } from "./system.ts";

export const ask: Ask<Actions> = askForAction;

const control: Pick<System, "status" | "connect"> = {
  status: (member) => ask(member, "status"),
  connect: () => assert.fail("this system doesn't have a client"),
};

/**
 * Returns the command line for starting Node.js. Tests override this to run the packages from
 * source.
 */
export type NodeCommand = () => readonly string[];

export function withBuiltPackages(): readonly string[] {
  build();
  return [process.execPath];
}

export function raftNode(node: NodeCommand, adapters: Adapters = {}): System {
  return {
    ...control,
    command({ id, http }, all) {
      const members = addressesOf(all, "peer");
      const settings: Settings = { id, members, controlPort: http, adapters };
      return [...node(), compiledMember(), JSON.stringify(settings)];
    },
  };
}

/**
 * Runs the store on hashicorp/raft. `electionTimeoutMs` defaults to the value that hashicorp/raft
 * itself uses. `hasIdealLog` replaces BoltDB with `ideal-log.go`, which only fsyncs once per batch.
 */
export function hashicorp({
  cachedEntries = 8192,
  electionTimeoutMs = 1000,
  hasIdealLog = false,
} = {}): System {
  return {
    ...control,
    program: "hashicorp/raft",
    command({ id }, all) {
      const members = addressesOf(all, "peer");
      const controlAddresses = addressesOf(all, "http");
      const tuning = { cachedEntries, electionTimeoutMs, hasIdealLog };
      return [JSON.stringify({ id, members, controlAddresses, ...tuning })];
    },
  };
}

/** Starts a NATS broker and returns its URL. The broker is stopped when `resources` is disposed. */
export async function startBroker(resources: AsyncDisposableStack): Promise<string> {
  const system: System = {
    ...control,
    program: "nats-server",
    command: ({ client }) => ["--addr=127.0.0.1", `--port=${client}`],
  };
  const broker = resources.use(await Deployment.start(system, 1));
  const { client } = broker.members[0] ?? assert.fail();
  const wire = await broker.retry(() => Wire.open(client, () => true));
  wire.close();
  return `nats://127.0.0.1:${client}`;
}

export function addressesOf(
  members: readonly Member[],
  port: "peer" | "http",
): Record<string, string> {
  return Object.fromEntries(members.map((member) => [member.id, `127.0.0.1:${member[port]}`]));
}
