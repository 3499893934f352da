// The public API of @quorate/memory.

export { memoryArchive } from "./archive.ts";
export type { MemoryDnsRecord } from "./discovery.ts";
export * from "./stores.ts";
export {
  memoryNetwork,
  type MemoryLink,
  type MemoryNetwork,
  type MemoryNetworkOptions,
} from "./transport.ts";
export { faultyNetwork } from "./faults.ts";
export type {
  FaultCounts,
  FaultyLink,
  FaultyNetwork,
  FaultyNetworkOptions,
  LinkFaults,
} from "./faults.ts";
export { VirtualClock, type VirtualClockOptions } from "./virtual-clock.ts";
