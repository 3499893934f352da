// Writes of large values. Short samples on servers that stay up would favour Quorate twice:
//
// - Quorate takes a snapshot after 384 such writes. Most samples of a second miss it, and so does
//   their median. So a sample here is long enough for that many writes.
// - etcd keeps every value in memory, and its three servers grow by 3 MiB with each write. In a
//   virtual machine, the first use of memory is slow, and doubles etcd's CPU time for a write. So
//   each sample starts new servers, which can reuse the memory of the previous ones.
import { type Benchmark, SAMPLE_LENGTH, type Sampler } from "../measure.ts";
import { type Deployment, separately, type Store, type System } from "../systems/system.ts";
import { writesPerSnapshot } from "../workloads.ts";

export const largeValue: string = "v".repeat(512 * 1024);

export function withLargeValues<S extends Store>(
  system: System<S>,
  open: (servers: Deployment<S>) => Sampler,
): Benchmark["open"] {
  return separately(system, (servers) => acrossSnapshot(open(servers)));
}

/** A first sample warms the servers up. Its rate gives the length of the sample that counts. */
export function acrossSnapshot(sampler: Sampler): Sampler {
  return async (sampleMs) => {
    const first = await sampler(sampleMs, false);
    const perSecond = typeof first === "number" ? first : first.value;
    const neededMs = (1000 * writesPerSnapshot(sampleMs)) / perSecond;
    return sampler(Math.max(sampleMs, neededMs / SAMPLE_LENGTH), false);
  };
}
