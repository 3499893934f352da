// Renders the Raft course as docs/raft.md, for people who are browsing the repository.
import type { Locale } from "../site/addresses.ts";
import { columnsOf } from "../stage/drawing/words.ts";
import { chapters } from "../story/stories.ts";
import type { Chapter, Scene } from "../story/story.ts";
import { picturePath } from "./pictures.ts";
import { learnTexts } from "./texts.ts";

const COLUMNS = 100;

const heads = {
  en: {
    languages: "English · [简体中文](raft.zh-CN.md)",
    site:
      "This page is the text version of a twelve-chapter interactive course. On the " +
      "[website](../apps/docs/README.md), each chapter comes with a live cluster, so " +
      "you can stop nodes and cut network links yourself.",
    altText: (scene: string, step: number) => `The cluster at step ${step} of "${scene}"`,
  },
  "zh-cn": {
    languages: "[English](raft.md) · 简体中文",
    site: "本页是十二章交互式教程的文字版。在[文档网站](../apps/docs/README.md)上，每一章都配有运行中的集群，你可以亲手停止节点、切断链路。",
    altText: (scene: string, step: number) => `“${scene}”第 ${step} 步时的集群`,
  },
};

export function chaptersAsMarkdown(locale: Locale): string {
  const texts = learnTexts[locale];
  const blocks = [
    heads[locale].languages,
    "<!-- Generated from apps/docs/stories. Edit the stories instead of this file. -->",
    `# ${texts.title}`,
    ...[...texts.introduction, heads[locale].site].map((paragraph) => wrap(paragraph)),
    ...chapters(locale).flatMap((chapter) => blocksOf(chapter, locale)),
    wrap(`${texts.further} [raft.github.io](https://raft.github.io)`),
  ];
  return `${blocks.join("\n\n")}\n`;
}

function blocksOf(chapter: Chapter, locale: Locale): readonly string[] {
  const { number, title, question, scenes, rule, source } = chapter;
  return [
    `## ${number}. ${title}`,
    wrap(question),
    ...scenes.flatMap((scene) => [`### ${scene.title}`, listOf(scene, locale)]),
    wrap(`**${rule}**`),
    `${learnTexts[locale].source}[\`${source.name}\`](../${source.path})`,
  ];
}

function listOf({ title, steps }: Scene, locale: Locale): string {
  const items = steps.map(({ caption, picture }, at) => {
    const item = wrap(`${at + 1}. ${caption}`, "   ");
    if (picture === undefined) return item;
    const altText = heads[locale].altText(title, at + 1);
    return `${item}\n\n   ![${altText}](${picturePath(picture, locale)})\n`;
  });
  return items.join("\n").trimEnd();
}

/** Wraps text at spaces or Chinese punctuation, without splitting formulas such as `x = 4`. */
function wrap(text: string, indent = ""): string {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(
    /(?<=[，。：；])(?!\*)|(?<=[^\p{sc=Han}=] )(?![\p{sc=Han}\d+=])/u,
  )) {
    if (columnsOf(line + word.trimEnd()) > COLUMNS) {
      lines.push(line.trimEnd());
      line = indent;
    }
    line += word;
  }
  return [...lines, line].join("\n");
}
