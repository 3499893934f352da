// Connects full clients to the counter service, for benchmarks that need more than `ServiceStore`.
import { connect, type StateClient } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import type { Deployment } from "./system.ts";

export type ServiceClient = StateClient<ServiceState>;

interface Registers {
  readonly prefix: string;
  readonly count: number;
  readonly value: Parameters<ServiceClient["call"]["registers"]["set"]>[0]["value"];
}

const FILL_IN_FLIGHT = 100;

export async function connectToLeader(servers: Deployment): Promise<ServiceClient> {
  const { leader } = await servers.roles();
  const endpoints = [leader, ...servers.members].map(({ client }) => `tcp://127.0.0.1:${client}`);
  return connect<ServiceState>({ endpoints, timeoutMs: 60_000 });
}

/** Writes the same value to `count` registers whose keys start with `prefix`. */
export async function fillRegisters(
  client: ServiceClient,
  { prefix, count, value }: Registers,
): Promise<void> {
  const keys = Array.from({ length: count }, (_, at) => `${prefix}${at}`).values();
  const write = async (): Promise<void> => {
    for (const key of keys) {
      await client.call.registers.set({ key, value });
    }
  };
  await Promise.all(Array.from({ length: FILL_IN_FLIGHT }, write));
}
