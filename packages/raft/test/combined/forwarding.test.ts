// Forwarded proposals with several faults at once: a new or restarted node, at every stage of a
// request, with a late or lost response, and with a copy of the request. A shortcut that is right
// for one fault at a time fails here.
import type { CommittedCommand, Message, QuorateError } from "@quorate/contracts";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { TestCluster, word, WordList } from "../support/cluster.ts";

let cluster: TestCluster;
/** The nodes, by their roles at the start. The follower forwards the proposals. */
let leader: string;
let follower: string;
let third: string;
let isDropped: (message: Message) => boolean;
/** All messages so far, including the dropped ones. */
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
  ["the leader stays", async () => {}],
  ["another node becomes leader", () => replaceLeader(third)],
  ["the follower becomes leader", () => replaceLeader(follower)],
  ["the leader leads a later term", () => replaceLeader(third).then(() => transferTo(leader))],
];
const restarts: Change[] = [
  ["the leader restarts and follows", () => restart(leader).then(() => replaceLeader(third))],
  ["the leader restarts and leads", () => restart(leader).then(() => elect(leader))],
  ["the follower restarts", () => restart(follower)],
];

/** A request stays at its stage, because the messages of the next step are dropped. */
const stages = [
  { stage: "on its way", nextStep: "callRequest" },
  { stage: "only in the leader's log", nextStep: "appendRequest" },
  { stage: "replicated", nextStep: "appendResponse" },
  { stage: "committed", nextStep: "callResponse" },
];

/** The messages of the first call that arrive after the change, in their order. */
const arrivals: [string, Message["type"][]][] = [
  ["the response is late", ["callResponse"]],
  ["the request is repeated before the late response", ["callRequest", "callResponse"]],
  ["the request is repeated twice, and the response is lost", ["callRequest", "callRequest"]],
];

describe.each([...leaderships, ...restarts])("if %s", (_change, change) => {
  describe.each(stages)("while a request is $stage", ({ nextStep }) => {
    test.each(arrivals)("and %s, every outcome is true", async (_arrival, types) => {
      isDropped = ({ type }) => type === nextStep || type === "callResponse";
      const earlier = await forward("a", "b");
      isDropped = isResponse;
      await change();
      const ofEarlier = sent.splice(0);

      // These calls wait meanwhile, and must not take a late response for their own.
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

// The outcome "unknown" is always true, so the table above would accept it here too. Restarts are
// absent, because a node drops the messages of a process once it knows its successor.
test.each(leaderships)("if %s, a late response brings the results", async (_, change) => {
  isDropped = isResponse;
  const calls = [...(await forward("a")), ...(await forward("b", "a"))];
  await change();
  calls.push(...(await forward("a")));
  await deliver(sent.toReversed(), "callResponse");
  const expected = [1, 2, 3, 4].map((position) => ({ result: { position } }));
  expect(await cluster.clock.settle(Promise.all(calls))).toMatchObject(expected);
});

// Calls and their ends.

type End = { readonly command: string; readonly result?: unknown; readonly outcome?: string };

/** Sends the commands in one request, and returns their calls. */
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

// Nodes.

/** Its results are objects, which a node keeps only if it expects a caller for them. */
class Positions extends WordList {
  override apply(batch: readonly CommittedCommand[]): never[] {
    // `TestCluster` declares its results as numbers.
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
  await cluster.node(id).close();
  await start(id);
  if (id === follower) await followerIsReady();
}

async function replaceLeader(successor: string): Promise<void> {
  cluster.isolate(leader);
  await elect(successor);
}

/** Lets only this node campaign until it leads, and then heals the network. */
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

// Messages.

function isResponse({ type }: Message): boolean {
  return type === "callResponse";
}

/** Delivers the messages of one type, whether or not they have arrived before. */
async function deliver(messages: readonly Message[], type: Message["type"]): Promise<void> {
  for (const message of messages.filter((each) => each.type === type)) {
    senders.get(message.from)?.(message);
    await cluster.clock.run(25);
  }
}
