// The player, without a page: its buttons, the reader's actions, and the exercises of the chapters.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LATENCY_MS } from "../src/cluster/network.ts";
import { Player } from "../src/stage/player.ts";
import { actions } from "../src/story/actions.ts";
import { facts } from "../src/story/facts.ts";
import { parse } from "../src/story/grammar.ts";
import { chapters } from "../src/story/stories.ts";
import type { Scene } from "../src/story/story.ts";

const course = chapters("en");
const moving = { isStill: false, runsOn: false };

function scenesOf(chapter: number): readonly Scene[] {
  return course[chapter - 1]?.scenes ?? [];
}

/** Returns a player that shows a step. All three numbers count from 1, as on the page. */
function playerAt(chapter: number, scene: number, step: number): Player {
  const player = new Player(scenesOf(chapter), moving);
  player.show(player.scenes[scene - 1] as Scene, step - 1);
  return player;
}

function act(player: Player, ...sentences: string[]): void {
  for (const sentence of sentences) player.act(parse(actions, sentence));
}

function watch(player: Player, seconds: number): void {
  for (let frame = 0; frame < 20 * seconds; frame++) player.advance(50);
}

function holds(player: Player, sentence: string): boolean {
  return parse(facts, sentence)(player.cluster);
}

test.for(course)("$title ends in the same state whether it is watched or skipped", ({ scenes }) => {
  for (const scene of scenes) {
    const watched = new Player([scene], moving);
    watch(watched, 120);
    const skipped = new Player([scene], moving);
    skipped.show(scene, scene.steps.length - 1);
    expect(watched.isAtEndOfScene).toBe(true);
    expect(watched.cluster.events).toEqual(skipped.cluster.events);
    expect(watched.cluster.now).toBe(skipped.cluster.now);
  }
});

test("with reduced motion, nothing moves until the reader asks, and Next shows no movement", () => {
  const player = new Player(scenesOf(3), { isStill: true, runsOn: true });
  expect(player.advance(60_000)).toBe(false);
  player.next();
  expect([player.phase.name, player.position]).toEqual(["reading", 1]);
});

test("Pause stops a move, and an action does not end the pause", () => {
  const player = new Player(scenesOf(3), moving);
  player.togglePlay();
  act(player, "fire s1", "fire s2");
  watch(player, 5);
  expect(player.cluster.now).toBe(0);
});

test("Back returns to the story after the reader has acted", () => {
  const player = playerAt(6, 1, 3);
  act(player, "stop s1");
  player.backToCaption();
  expect([player.phase.name, player.position]).toEqual(["reading", 2]);
  expect(holds(player, "s1 is leader")).toBe(true);
});

test("a step back in a free run restores the earlier moment, and then undoes the action", () => {
  const player = playerAt(6, 1, 1);
  act(player, "stop s2");
  const packets = player.cluster.network.packets;
  for (let ms = 0; ms < LATENCY_MS; ms++) player.cluster.tick();
  player.stepBack();
  expect(player.cluster.network.packets).toEqual(packets);
  expect(holds(player, "s2 is follower")).toBe(false);
  player.stepBack();
  expect(holds(player, "s2 is follower")).toBe(true);
});

test("a step back closes an open message, whose id a later message would get", () => {
  const player = playerAt(6, 1, 1);
  act(player, "stop s2");
  const [packet] = player.cluster.network.packets;
  player.inspect(packet && { kind: "packet", packet });
  expect(player.inspected).toBeDefined();
  player.stepBack();
  expect(player.inspected).toBeUndefined();
});

test("at twice the speed, the same run takes half the time", () => {
  const normal = new Player(scenesOf(3), moving);
  const fast = new Player(scenesOf(3), moving);
  fast.speed = 2;
  normal.advance(1_000);
  fast.advance(500);
  expect(fast.now).toBe(normal.now);
});

test("exercise 1: a strong read at an isolated node never returns its old value", () => {
  const player = playerAt(1, 2, 1);
  act(player, "isolate s2", "x = 4 at s1");
  watch(player, 3);
  act(player, "stale read at s2", "read at s2");
  watch(player, 30);
  expect(player.cluster.calls.map(({ result }) => result)).toMatchObject([
    { kind: "ok", x: 4 },
    { kind: "ok", x: 0 },
    { kind: "no leader" },
  ]);
});

test("exercise 11: without the lease, the healthy leader is deposed", () => {
  const player = playerAt(11, 2, 3);
  act(player, "switch leaderLease off");
  watch(player, 15);
  expect(holds(player, "s1 is beyond term 1")).toBe(true);
});

test.for(["switch checkQuorum on", "switch leaderLease off"])(
  "exercise 12: %s frees the stuck cluster",
  (sentence) => {
    const player = playerAt(12, 1, 3);
    act(player, sentence);
    watch(player, 60);
    expect(holds(player, "s2 has x = 4")).toBe(true);
  },
);

const node = fc.constantFrom("s1", "s2", "s3");
const sentence = fc
  .tuple(fc.constantFrom(...Object.keys(actions)), node, node)
  .filter(([form, one, other]) => one !== other && !form.startsWith("switch"))
  .map(([form, one, other]) => form.replace("NODE", one).replace("NODE", other))
  .map((form) => form.replace("NUMBER", "1"));
const button = fc.constantFrom("next", "backToCaption", "stepBack", "togglePlay", "waitForReader");
const gesture = fc.oneof(
  { weight: 8, arbitrary: sentence.map((each) => (player: Player) => act(player, each)) },
  { weight: 5, arbitrary: fc.constant((player: Player) => watch(player, 2)) },
  { weight: 1, arbitrary: button.map((name) => (player: Player) => player[name]()) },
);

test("whatever the reader does, no error occurs and committed entries agree", async () => {
  const gestures = fc.array(gesture, { maxLength: 60, size: "max" });
  const property = fc.property(gestures, fc.boolean(), (all, isStill) => {
    const player = new Player(scenesOf(7), { isStill, runsOn: true });
    for (const each of all) each(player);
    const services = player.cluster.nodes.flatMap(({ driver }) => driver?.service ?? []);
    for (const { appliedIndex, state } of services) {
      const peer = services.find((other) => other.appliedIndex === appliedIndex);
      expect(state).toEqual(peer?.state);
    }
  });
  await fc.assert(property, { numRuns: 200 });
});

test("a look at a message does not hold back the reader's next action", () => {
  const player = playerAt(6, 1, 1);
  player.waitForReader();

  act(player, "stop s1");

  expect(player.isPlaying).toBe(true);
});
