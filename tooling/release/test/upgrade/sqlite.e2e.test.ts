// Upgrades a SQLite application from the previous release and rolls it back, while every running
// node takes its turn at serving writes and reads.

import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { Cluster, type Member, settings, threeMembers } from "./cluster.ts";
import { Load, readCounters, type Send, sendTo } from "./load.ts";
import { installPreviousRelease, presentRelease } from "./releases.ts";

test("a SQLite application is upgraded and rolled back without failing a statement", async () => {
  const previous = await installPreviousRelease();
  const present = presentRelease();
  const directory = temporaryDirectory();
  const members = await threeMembers();
  const peers = Object.fromEntries(members.map(({ id, peer }) => [id, peer]));
  const balancer = new Balancer();
  const cluster = new Cluster({
    members,
    cli: present.counter,
    command({ id, http, port }, release) {
      const options = { ...settings, id, members: peers, admin: http, data: join(directory, id) };
      return [...release.program("sqlite-node.ts"), String(port), JSON.stringify(options)];
    },
    drain: (member) => balancer.drain(member),
    async admit(member, node) {
      await node.printed(/serving counters/);
      balancer.admit(member);
    },
  });

  await cluster.explainFailure(async () => {
    await cluster.start(previous);
    const load = new Load(balancer.send);
    await load.advance(10);

    await cluster.rollTo(present, load);
    await cluster.rollTo(previous, load);

    const acknowledged = await load.stop();
    for (const { port } of members) expect(await readCounters(sendTo(port))).toEqual(acknowledged);
  });
});

/** Sends requests to each node in turn. It never retries, so it can't hide a failed request. */
class Balancer {
  readonly #inFlight = new Map<Member, Set<Promise<number>>>();
  #sent = 0;

  readonly send: Send = (method, counter) => {
    this.#sent += 1;
    const target = [...this.#inFlight][this.#sent % this.#inFlight.size];
    expect.assert(target);
    const [{ port }, requests] = target;
    const request = sendTo(port)(method, counter);
    requests.add(request);
    return request.finally(() => requests.delete(request));
  };

  admit(member: Member): void {
    this.#inFlight.set(member, new Set());
  }

  async drain(member: Member): Promise<void> {
    const requests = [...(this.#inFlight.get(member) ?? [])];
    this.#inFlight.delete(member);
    await Promise.allSettled(requests);
  }
}
