// `--delays` says what the host is missing, and refuses to measure a system that isn't delayed.
import { expect, test } from "vitest";
import { checkDelays } from "../src/delays/check-delays.ts";
import type { Delays } from "../src/delays/delays.ts";
import type { Probe } from "../src/delays/probes.ts";
import { checkHost, type Host } from "../src/delays/with-delays.ts";

const host: Host = { platform: "linux", isRoot: true, findProgram: async (name) => `/bin/${name}` };

test("a Linux host with root and every tool is accepted", async () => {
  await expect(checkHost(host)).resolves.toBeUndefined();
});

test("another operating system is rejected", async () => {
  await expect(checkHost({ ...host, platform: "darwin" })).rejects.toThrow("only works on Linux");
});

test("everything that's missing is reported at once", async () => {
  const findProgram = async (name: string) => (name.startsWith("ip") ? undefined : name);
  await expect(checkHost({ ...host, isRoot: false, findProgram })).rejects.toThrow(
    /as root.*\n.*needs ip, iptables\. .*apt install/,
  );
});

const common = { unit: "ms", open: () => () => 0 };
const probes: readonly Probe[] = [
  { ...common, name: "ours", syncs: 1, roundTrips: 1 },
  { ...common, name: "etcd", needs: ["etcd"], syncs: 1, roundTrips: 2 },
  { ...common, name: "Redis", needs: ["redis-server"], syncs: 1, roundTrips: 1 },
];

function check(latencyMs: (probe: Probe, delays: Delays) => number): Promise<void> {
  return checkDelays({
    probes,
    benchmarks: [{ ...common, name: "write-etcd", needs: ["etcd", "h2load"] }],
    measureMs: async (probe, delays) => latencyMs(probe, delays),
    onProgress() {},
  });
}

function exactMs({ syncs, roundTrips }: Probe, { syncMs, roundTripMs }: Delays): number {
  return syncs * syncMs + roundTrips * roundTripMs;
}

test("only the systems that are about to be measured are checked", async () => {
  const checked = new Set<string>();
  await check((probe, delays) => {
    checked.add(probe.name);
    return exactMs(probe, delays);
  });
  expect([...checked]).toEqual(["ours", "etcd"]);
});

test.each([{ syncs: 0 }, { roundTrips: 1 }])(
  "a system that only waits for %o is caught, even if its CPU time makes up the difference",
  async (waited) => {
    const cpuMs = 3;
    const outcome = check((probe, delays) => {
      const actual = probe.name === "etcd" ? { ...probe, ...waited } : probe;
      return cpuMs + exactMs(actual, delays);
    });
    await expect(outcome).rejects.toThrow("etcd escaped the delays");
  },
);

test("a probe that doesn't produce a latency fails the check", async () => {
  await expect(check(() => Number.NaN)).rejects.toThrow("ours escaped the delays");
});
