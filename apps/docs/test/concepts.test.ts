// No caption, label or field uses a word before the step that explains it.
import { describe, expect, test } from "vitest";
import { momentAt } from "../src/learn/pictures.ts";
import { arrowsOf } from "../src/stage/drawing/arrows.ts";
import { drawingOf } from "../src/stage/drawing/drawing.ts";
import { fieldsOfMessage, fieldsOfNode } from "../src/stage/drawing/fields.ts";
import type { Moment } from "../src/stage/drawing/moment.ts";
import { type Concept, concepts } from "../src/story/concepts.ts";
import { chapters } from "../src/story/stories.ts";

const words: Record<Concept, RegExp> = {
  leader: /leader|领导者/i,
  link: /link|链路/i,
  "stale read": /stale read|陈旧读/i,
  "strong read": /strong read|强一致读/i,
  follower: /follower|跟随者/i,
  timer: /timer|计时器/i,
  term: /term|任期/i,
  RequestVote: /vote|投票/i,
  AppendEntries: /AppendEntries|heartbeat|心跳/i,
  PreVote: /PreVote/,
  log: /log|index|日志|索引/i,
  commit: /commit|提交/i,
  prevLogIndex: /prevLog/,
  nextIndex: /nextIndex|matchIndex/,
  leaderCommit: /leaderCommit/,
  Retry: /Retry|客户端重试/,
  "leader lease": /leader lease|领导者租约/i,
  CheckQuorum: /CheckQuorum/,
};

function wordsInPicture(moment: Moment): string {
  const { nodes, arrows } = drawingOf(moment);
  const fields = [
    ...moment.cluster.nodes.flatMap((node) => fieldsOfNode(node, moment)),
    ...arrows.flatMap(({ packet }) => (packet ? fieldsOfMessage(packet.message, moment) : [])),
  ];
  const lines = [...nodes, ...arrows].flatMap((each) => each.lines);
  return [...lines, ...fields.map(({ name, meaning }) => `${name} ${meaning}`)].join("\n");
}

describe.for(["en", "zh-cn"] as const)("in %s", (locale) => {
  const scenes = chapters(locale).flatMap((chapter) => chapter.scenes);
  const steps = scenes.flatMap((scene) =>
    scene.steps.map(({ caption, introduces }, at) => {
      const moment = momentAt(scene, at, locale);
      return { caption, introduces, moment, shown: `${caption}\n${wordsInPicture(moment)}` };
    }),
  );

  test.for(concepts)("%s first appears in the one caption that introduces it", (concept) => {
    const first = steps.find(({ shown }) => words[concept].test(shown));
    const introducing = steps.filter(({ introduces }) => introduces.includes(concept));
    expect(introducing.map(({ shown }) => shown)).toEqual([first?.shown]);
    expect(first?.caption).toMatch(words[concept]);
  });

  test("every arrow has room for its label", () => {
    for (const { caption, moment } of steps) {
      expect(drawingOf(moment).labels.length, `the labels of "${caption}"`).toBe(
        arrowsOf(moment).length,
      );
    }
  });
});
