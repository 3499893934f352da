// Three members in this process, for the tests of the recipes.
import { faultyNetwork, memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { systemClock } from "@quorate/contracts";
import { start, type State, type StateNode } from "quorate";
import { expect, onTestFinished } from "vitest";

const members = { a: "a", b: "b", c: "c" };

export async function threeMembers<S extends State>(state: S) {
  const network = memoryNetwork();
  const faults = faultyNetwork({ clock: systemClock });
  const nodes = await Promise.all(
    Object.keys(members).map((id) => {
      const transport = () => faults.wrap(network.transport(id));
      const quietly = { closeTimeoutMs: 0, onEvent: () => {} };
      return start({ state, id, members, transport, storage: memoryLogStorage(), ...quietly });
    }),
  );
  onTestFinished(async () => void (await Promise.all(nodes.map((node) => node.close()))));
  await Promise.all(nodes.map((node) => node.ready()));

  const findLeader = () => nodes.find((node) => node.raft.currentStatus().role === "leader");
  const otherThan = (node: StateNode<S>) => nodes.find((each) => each !== node) ?? node;
  return {
    nodes,
    otherThan,
    async leader(): Promise<StateNode<S>> {
      await expect.poll(() => findLeader() !== undefined).toBe(true);
      return findLeader() ?? this.leader();
    },
    /** Crashes a member, so that it cannot hand anything over. Returns one of the other members. */
    async crash(node: StateNode<S>): Promise<StateNode<S>> {
      const others = nodes.filter((each) => each !== node);
      faults.partition(
        [node.id],
        others.map(({ id }) => id),
      );
      await node.close();
      return otherThan(node);
    },
  };
}
