// Three processes that use `RaftNode` directly change their transport with rolling restarts, while
// all of them keep forwarded writes and linearizable reads in flight.

import { findFreePorts } from "@quorate/testkit/ports";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, test } from "vitest";
import { LibraryCluster } from "../../src/library/cluster.ts";
import type { Transports } from "../../src/library/member.ts";

const toNatsAndBack: readonly Transports[] = [
  { old: "tcp", new: "nats", sendOn: "old" },
  { old: "tcp", new: "nats", sendOn: "new" },
  "nats",
  { old: "nats", new: "tcp", sendOn: "old" },
  { old: "nats", new: "tcp", sendOn: "new" },
  "tcp",
];
const memberships = ["named", "discovered"] as const;
const timeout = 600_000;

async function stopLoad(cluster: LibraryCluster, acknowledged: Record<string, number>) {
  for (const member of cluster.running) {
    acknowledged[member.settings.writer] = await member.call("stopLoad");
  }
  return Promise.all(cluster.running.map((member) => member.call("state")));
}

test.for(memberships)(
  "%s members move from TCP to NATS and back without failing a call",
  { timeout },
  async (membership, context) => {
    skipWithoutNatsServer(context);
    await using broker = await NatsServer.start();
    await using cluster = new LibraryCluster();
    const directory = temporaryDirectory();
    await cluster.start({ broker: broker.url, transports: "tcp", directory, membership });

    const acknowledged: Record<string, number> = {};
    for (const transports of toNatsAndBack) {
      for (const member of cluster.running) {
        const summary = await cluster.restart(member, { transports });
        acknowledged[member.settings.writer] = summary.acknowledgedWrites;
      }
    }

    const states = await stopLoad(cluster, acknowledged);
    expect(cluster.failures).toEqual([]);
    expect(states).toEqual(states.map(() => ({ latest: acknowledged, violations: [] })));
  },
);

test.for(memberships)(
  "%s members keep every acknowledged write if the leader is killed in the middle of each move",
  { timeout },
  async (membership, context) => {
    skipWithoutNatsServer(context);
    await using broker = await NatsServer.start();
    await using cluster = new LibraryCluster();
    const directory = temporaryDirectory();
    await cluster.start({ broker: broker.url, transports: "tcp", directory, membership });

    const acknowledged: Record<string, number> = {};
    for (const transports of toNatsAndBack) {
      for (const id of ["n1", "n2", "n3"]) {
        const member = cluster.get(id);
        const summary = await cluster.restart(member, { transports });
        acknowledged[member.settings.writer] = summary.acknowledgedWrites;
        if (id !== "n1" || Object(transports).sendOn !== "new") continue;
        const leader = await cluster.find("leader");
        acknowledged[leader.settings.writer] = await leader.call("acknowledgedWrites");
        await cluster.crash(leader);
      }
    }

    const [state, ...others] = await stopLoad(cluster, acknowledged);
    expect(others).toEqual([state, state]);
    expect(cluster.failures.filter((text) => !text.includes("outcome: unknown"))).toEqual([]);
    const lost = Object.entries(acknowledged).filter(([id, n]) => (state?.latest[id] ?? 0) < n);
    expect(lost).toEqual([]);
    expect(unexplained(state?.violations ?? [], cluster.failedWrites)).toEqual([]);
  },
);

test.for(memberships)(
  "%s members turn on a secret by moving to new ports, without failing a call",
  { timeout },
  async (membership) => {
    await using cluster = new LibraryCluster();
    const directory = temporaryDirectory();
    await cluster.start({ broker: undefined, transports: "tcp", directory, membership });
    const free = await findFreePorts(3);
    const newPorts = Object.fromEntries(free.map((port, at) => [cluster.ports[at], port]));
    const moved = (options: object) =>
      JSON.parse(JSON.stringify(options).replaceAll(/(?<=\.1:)\d+/g, (port) => newPorts[port]));

    const acknowledged: Record<string, number> = {};
    for (const sendOn of ["old", "new", undefined] as const) {
      for (const member of cluster.running) {
        const changes = sendOn
          ? ({ transports: { old: "tcp", new: "tcpWithSecret", sendOn, newPorts } } as const)
          : ({ transports: "tcpWithSecret", options: moved(member.settings.options) } as const);
        const summary = await cluster.restart(member, changes);
        acknowledged[member.settings.writer] = summary.acknowledgedWrites;
      }
    }

    const states = await stopLoad(cluster, acknowledged);
    expect(cluster.failures).toEqual([]);
    expect(states).toEqual(states.map(() => ({ latest: acknowledged, violations: [] })));
  },
);

/** Returns the violations other than gaps that only contain writes that failed. */
function unexplained(violations: readonly string[], failedWrites: readonly string[]) {
  return violations.filter((violation) => {
    const [, writer, later, earlier] = /^(.*): (\d+) came after (\d+)$/.exec(violation) ?? [];
    const length = Number(later) - Number(earlier) - 1;
    const gap = Array.from({ length }, (_, at) => `${writer}: ${Number(earlier) + at + 1}`);
    return length < 1 || !gap.every((write) => failedWrites.includes(write));
  });
}
