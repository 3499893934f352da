// The chapters as one Markdown document, for readers of the repository: docs/raft.md.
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
      "This is the text of twelve chapters. On [the site](../apps/docs/README.md), each chapter " +
      "has a running cluster whose nodes you can stop and whose links you can cut.",
  },
  "zh-cn": {
    languages: "[English](raft.md) · 简体中文",
    site: "这是十二章的文字版。在[网站](../apps/docs/README.md)上，每一章都有一个可以动手操作的集群。",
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
    `${learnTexts[locale].source}: [\`${source.name}\`](../${source.path})`,
  ];
}

function listOf({ title, steps }: Scene, locale: Locale): string {
  const items = steps.map(({ caption, picture }, at) => {
    const item = wrap(`${at + 1}. ${caption}`, "   ");
    if (picture === undefined) return item;
    return `${item}\n\n   ![${title} (${at + 1})](${picturePath(picture, locale)})\n`;
  });
  return items.join("\n").trimEnd();
}

/** Breaks lines after a space or Chinese punctuation, but not inside a formula such as `x = 4`. */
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
