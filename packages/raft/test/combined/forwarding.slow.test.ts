// Tests forwarded proposals under combined faults. Each case changes the leader or restarts a node
// at some stage of a request, then delays or drops the response and may duplicate the request. This
// catches shortcuts that are only correct for one fault at a time.
import type { CommittedCommand, Message, QuorateError } from "@quorate/contracts";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { TestCluster, word, WordList } from "../support/cluster.ts";

let cluster: TestCluster;
/**
 * Node IDs, named after each node's initial role. `follower` is the one that forwards proposals.
 */
let leader: string;
let follower: string;
let third: string;
let isDropped: (message: Message) => boolean;
/** Every message sent so far, including dropped ones, so that tests can deliver them later. */
let sent: Message[];
const senders = new Map<string, (message: Message) => void>();

beforeEach(async () => {
  cluster = new TestCluster(3);
  isDropped = () => false;
  sent = [];
  for (const id of cluster.ids) await start(id);
  ({ leaderId: leader, followerId: follower } = await cluster.roles());
  third = cluster.ids.find((id) => id !== leader && id !== follower) ?? "";
});
afterEach(() => cluster.close());

type Change = [string, () => Promise<void>];

const leaderships: Change[] = [
  ["the leader doesn't change", async () => {}],
  ["another node becomes leader", () => replaceLeader(third)],
  ["the follower becomes leader", () => replaceLeader(follower)],
  ["the leader is re-elected", () => replaceLeader(third).then(() => transferTo(leader))],
];
const restarts: Change[] = [
  ["the leader restarts as a follower", () => restart(leader).then(() => replaceLeader(third))],
  ["the leader restarts and wins", () => restart(leader).then(() => elect(leader))],
  ["the follower restarts", () => restart(follower)],
];

/** To hold a request at a given stage, the test drops every message of the `nextStep` type. */
const stages = [
  { stage: "in flight", nextStep: "callRequest" },
  { stage: "only in the leader's log", nextStep: "appendRequest" },
  { stage: "replicated", nextStep: "appendResponse" },
  { stage: "committed", nextStep: "callResponse" },
];

/**
 * Which of the first call's messages are delivered after the leader change or restart, in order.
 */
const arrivals: [string, Message["type"][]][] = [
  ["the response is late", ["callResponse"]],
  ["the request is repeated before the late response", ["callRequest", "callResponse"]],
  ["the request is repeated twice, and the response is lost", ["callRequest", "callRequest"]],
];

describe.each([...leaderships, ...restarts])("if %s", (_change, change) => {
  describe.each(stages)("while a request is $stage", ({ nextStep }) => {
    test.each(arrivals)("and %s, every reported outcome is correct", async (_arrival, types) => {
      isDropped = ({ type }) => type === nextStep || type === "callResponse";
      const earlier = await forward("a", "b");
      isDropped = isResponse;
      await change();
      const ofEarlier = sent.splice(0);

      // These calls are still pending when the first call's late response arrives, and must not
      // mistake that response for their own.
      const later = await forward("c", "d");
      const ofLater = sent.splice(0);
      isDropped = () => false;
      for (const type of types) await deliver(ofEarlier, type);
      await deliver(ofLater, "callResponse");

      const ends = await cluster.clock.settle(Promise.all([...earlier, ...later]));
      const words = await committedWords();
      expect(words, "each command runs at most once").toEqual([...new Set(words)]);
      for (const end of ends) expect(trueEnds(end.command, words)).toContainEqual(end);
      expect(await Promise.all(later)).toEqual([success("c", words), success("d", words)]);
    });
  });
});

// The tests above would pass even if late responses were ignored, because "unknown" is always a
// valid outcome. Restarts aren't covered here, since a node drops messages from a peer's old
// process once it has heard from the new one.
test.each(leaderships)("if %s, a late response delivers the results", async (_, change) => {
  isDropped = isResponse;
  const calls = [...(await forward("a")), ...(await forward("b", "a"))];
  await change();
  calls.push(...(await forward("a")));
  await deliver(sent.toReversed(), "callResponse");
  // After a transfer, the last call isn't sent until the earlier ones have been answered.
  await cluster.clock.run(5);
  await deliver(sent.toReversed(), "callResponse");
  const expected = [1, 2, 3, 4].map((position) => ({ result: { position } }));
  expect(await cluster.clock.settle(Promise.all(calls))).toMatchObject(expected);
});

// Call and outcome helpers

type End = { readonly command: string; readonly result?: unknown; readonly outcome?: string };

/** Forwards the commands in a single request and returns a promise for each command's outcome. */
async function forward(...commands: string[]): Promise<Promise<End>[]> {
  const options = { forward: true, timeoutMs: 1000 };
  const calls = commands.map((command) =>
    cluster
      .node(follower)
      .propose(word(command), options)
      .then(
        ({ result }) => ({ command, result }),
        ({ outcome }: QuorateError) => ({ command, outcome }),
      ),
  );
  await cluster.clock.run(5);
  return calls;
}

function trueEnds(command: string, words: readonly string[]): End[] {
  const certain = words.includes(command) ? success(command, words) : { command, outcome: "none" };
  return [certain, { command, outcome: "unknown" }];
}

function success(command: string, words: readonly string[]): End {
  return { command, result: { position: words.indexOf(command) + 1 } };
}

async function committedWords(): Promise<readonly string[]> {
  const read = cluster.node(follower).query("all", { forward: true });
  return (await cluster.clock.settle(read)).result;
}

// Node helpers

/**
 * A state machine that returns objects as results, because a node only retains object results when
 * it expects a caller to be waiting for them.
 */
class Positions extends WordList {
  override apply(batch: readonly CommittedCommand[]): never[] {
    // The cast is needed because `TestCluster` types its results as numbers.
    return super.apply(batch).map((position) => ({ position }) as never);
  }
}

async function start(id: string): Promise<void> {
  const transport = cluster.network.transport(id);
  const send = transport.send.bind(transport);
  senders.set(id, send);
  transport.send = (message) => {
    sent.push(message);
    if (!isDropped(message)) send(message);
  };
  await cluster.start(id, { transport, stateMachine: new Positions() });
}

async function restart(id: string): Promise<void> {
  await cluster.node(id).close({ timeoutMs: 0 });
  await start(id);
  if (id === follower) await followerIsReady();
}

async function replaceLeader(successor: string): Promise<void> {
  cluster.isolate(leader);
  await elect(successor);
}

/** Makes `id` the leader by dropping other nodes' pre-vote requests, then heals the network. */
async function elect(id: string): Promise<void> {
  const isOfRival = ({ type, from }: Message) => type === "preVoteRequest" && from !== id;
  isDropped = (message) => isResponse(message) || isOfRival(message);
  const leads = () => cluster.node(id).currentStatus().role === "leader";
  for (let ms = 0; ms < 1000 && !leads(); ms += 25) await cluster.clock.run(25);
  expect(leads(), `${id} is elected`).toBe(true);
  cluster.network.heal();
  await followerIsReady();
}

async function transferTo(id: string): Promise<void> {
  await cluster.clock.settle(cluster.node(third).transferLeadership(id));
  await followerIsReady();
}

function followerIsReady(): Promise<void> {
  return cluster.clock.settle(cluster.node(follower).ready({ timeoutMs: 1000 }));
}

// Message helpers

function isResponse({ type }: Message): boolean {
  return type === "callResponse";
}

/** Delivers every message of the given type, including any that were already delivered once. */
async function deliver(messages: readonly Message[], type: Message["type"]): Promise<void> {
  for (const message of messages.filter((each) => each.type === type)) {
    senders.get(message.from)?.(message);
    await cluster.clock.run(25);
  }
}
