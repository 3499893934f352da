// The arrows of the picture: lost messages, rejections, labels, and the client's calls.
import { expect, test } from "vitest";
import { momentAt } from "../src/learn/pictures.ts";
import { arrowsOf } from "../src/stage/drawing/arrows.ts";
import { drawingOf } from "../src/stage/drawing/drawing.ts";
import { between } from "../src/stage/drawing/geometry.ts";
import type { Moment } from "../src/stage/drawing/moment.ts";
import { perform } from "../src/cluster/action.ts";
import { actions } from "../src/story/actions.ts";
import { parse } from "../src/story/grammar.ts";
import { chapters, scenesOf } from "../src/story/stories.ts";
import type { Scene } from "../src/story/story.ts";

const [home] = scenesOf("home", "en");

/** Returns the home page's cluster, which s1 leads, some time after the reader's actions. */
function momentAfter(sentences: readonly string[], passedMs: number): Moment {
  const moment = momentAt(home as Scene, 0, "en");
  const { cluster } = moment;
  for (const sentence of sentences) perform(cluster, parse(actions, sentence));
  for (let ms = 0; ms < passedMs; ms++) cluster.tick();
  return { ...moment, now: cluster.now, step: undefined };
}

function lossesIn(moment: Moment): readonly string[] {
  return arrowsOf(moment)
    .filter(({ lines }) => lines[0] === "lost")
    .map(({ packet }) => `${packet?.message.from} to ${packet?.message.to}`);
}

test.for(["drop s1 to s3", "cut s1 s3", "stop s3"])("%s marks a message as lost", (fault) => {
  expect(lossesIn(momentAfter(["x = 4 at s1", fault], 16))).toContain("s1 to s3");
});

test("the mark of a lost message disappears as the time goes on", () => {
  expect(lossesIn(momentAfter(["x = 4 at s1", "drop s1 to s3"], 85))).toEqual([]);
});

const stepsWithLosses = chapters("en")
  .flatMap(({ scenes }) => scenes)
  .flatMap((scene) => scene.steps.map((step, at) => ({ scene, at, step })))
  .filter(({ step }) => step.caption.includes(" lost") && step.do.join().includes("drop"));

test.for(stepsWithLosses)("$step.caption shows each lost message", ({ scene, at, step }) => {
  const dropped = step.do.flatMap((sentence) => /^drop (.*)/.exec(sentence)?.[1] ?? []);
  const moment = momentAt(scene, at, "en");
  const isOnCutLink = (way: string) => {
    const [from = "", to = ""] = way.split(" to ");
    return moment.cluster.network.isCut(from, to);
  };
  const expected = [...lossesIn(moment).filter(isOnCutLink), ...dropped];
  expect(new Set(lossesIn(moment))).toEqual(new Set(expected));
});

test("no lesson draws a message on its way to a cut as if it would arrive", () => {
  const blocked = chapters("en")
    .flatMap(({ scenes }) => scenes)
    .flatMap((scene) => scene.steps.map((_, at) => momentAt(scene, at, "en")))
    .flatMap((moment) =>
      arrowsOf(moment).filter(({ packet }) => {
        return packet && moment.cluster.network.isCut(packet.message.from, packet.message.to);
      }),
    );
  expect(blocked.length).toBeGreaterThan(0);
  expect(blocked.filter(({ isLost }) => !isLost).map(({ lines }) => lines)).toEqual([]);
});

test("an earlier response does not return when the node of the last call stops", () => {
  const moment = momentAfter(["stale read at s2", "stale read at s3", "stop s3"], 0);
  expect(arrowsOf(moment).filter(({ packet }) => packet === undefined)).toEqual([]);
});

/** Returns the first step of a chapter whose caption contains `words`. */
function momentOf(words: string): Moment {
  const scenes = chapters("en").flatMap((chapter) => chapter.scenes);
  const positionIn = ({ steps }: Scene) => steps.findIndex((step) => step.caption.includes(words));
  const scene = scenes.find((each) => positionIn(each) >= 0) as Scene;
  return momentAt(scene, positionIn(scene), "en");
}

test.for([
  ["leave a gap in its log", ["rejected", "(no match at 2)"]],
  ["rejects the entry and replies with its own term", ["rejected", "(old term)", "my term: 2"]],
] as const)("a rejected AppendEntries names its reason: %j", ([words, lines]) => {
  expect(arrowsOf(momentOf(words)).map((arrow) => arrow.lines)).toContainEqual(lines);
});

test("a label leaves the arrows visible if the picture has room", () => {
  const { arrows, labels } = drawingOf(momentOf("one of Raft's two basic messages"));
  const points = arrows.flatMap(({ tail, head }) => [tail, between(tail, head, 0.5), head]);
  const covered = points.filter(({ x, y }) =>
    labels.some(({ box }) => {
      return Math.abs(x - box.x) < box.width / 2 && Math.abs(y - box.y) < box.height / 2;
    }),
  );
  expect(covered).toEqual([]);
});
