// The Markdown of the repository becomes pages, and its links become addresses of the site.
import { expect, test } from "vitest";
import { joinChineseLines } from "../src/documents/chinese-lines.ts";
import { parseDocument } from "../src/documents/document.ts";
import { addressOf, linksIn, replaceLinks } from "../src/documents/links.ts";
import { withLabelledCells } from "../src/documents/tables.ts";
import type { Locale } from "../src/site/addresses.ts";
import { declarationsIn } from "../src/source/declarations.ts";

function onSite(markdown: string, locale: Locale = "en"): string {
  const links = linksIn(markdown, "docs/README.md");
  return replaceLinks(markdown, links, (target) => addressOf(target, locale));
}

test.each([
  ["tables/recipes.md#tables", "en", "/guides/tables/recipes/#tables"],
  ["tables/recipes.md#tables", "zh-cn", "/zh-cn/guides/tables/recipes/#tables"],
  ["reference/limits.md", "en", "/reference/limits/"],
  ["../packages", "en", "/packages/"],
  ["../packages/core", "en", "/packages/core/"],
  ["../README.zh-CN.md", "en", "/zh-cn/overview/"],
  ["../README.md", "zh-cn", "/zh-cn/overview/"],
  ["../README.md#try-it", "zh-cn", "/zh-cn/overview/#快速体验"],
  ["../README.md#try-it", "en", "/overview/#try-it"],
  ["../packages/contracts/api-report.md", "zh-cn", "/zh-cn/reference/api/contracts/#text"],
  ["raft.md#elections", "en", "/learn/"],
  ["raft.zh-CN.md", "zh-cn", "/zh-cn/learn/"],
  ["pictures/core.svg", "zh-cn", "/pictures/docs/pictures/core.svg"],
  ["../packages/core/src/", "zh-cn", "/source/packages/core/src/"],
  ["../.oxlintrc.json", "en", "/source/dot-oxlintrc.json/"],
  ["https://example.org/a.md", "en", "https://example.org/a.md"],
  ["#begin", "en", "#begin"],
] as const)("a link to %s leads a reader of %s to %s", (link, locale, address) => {
  expect(onSite(`[text](${link})`, locale)).toBe(`[text](${address})`);
});

test("only the addresses of links change: not their texts, and not code", () => {
  expect(onSite("[raft.md](raft.md) `[a](b)` [![c](failover.png)](raft.md)")).toBe(
    "[raft.md](/learn/) `[a](b)` [![c](/pictures/docs/failover.png)](/learn/)",
  );
});

test.each([
  ["写入会丢失，\n也就是", "写入会丢失，也就是"],
  ["逐个\n重启。\n<code>start</code>", "逐个重启。<code>start</code>"],
  ["例如\nNFS", "例如\nNFS"],
  ["one\nword", "one\nword"],
])("the end of a line leaves no gap in Chinese: %j", (html, joined) => {
  expect(joinChineseLines(html)).toBe(joined);
});

test("each cell is labelled with its column's heading, in every table on the page", () => {
  const tableOf = (...headings: string[]) =>
    `<table><thead><tr>${headings.map((text) => `<th>${text}</th>`).join("")}</tr></thead>` +
    `${`<tr>${"<td>x</td>".repeat(headings.length)}</tr>`.repeat(2)}</table>`;
  const html = withLabelledCells(tableOf("Key", '<code>"a"</code>') + tableOf("Port"));
  const labels = html.match(/(?<=data-label=")[^"]*/g);
  expect(labels).toEqual(["Key", "&quot;a&quot;", "Key", "&quot;a&quot;", "Port", "Port"]);
});

test("a link to a missing file stops the build, and names both files", () => {
  expect(() => onSite("[a](lost.md)")).toThrow('broken link in "docs/README.md": "lost.md"');
});

test("the first heading is the title, and the first sentence is the description", () => {
  const markdown = "English\n\n# Get `quorate`\n\nIt is **one**\nfile. Copy it.\n";
  expect(parseDocument(markdown, "a.md")).toMatchObject({
    title: "Get quorate",
    description: "It is one file.",
    body: "It is **one**\nfile. Copy it.\n",
  });
  expect(() => parseDocument("Text.", "a.md")).toThrow(`"a.md" doesn't have a title`);
});

test.each([
  ["**Applies to:** the library.", "It is one file."],
  ["**适用于**：Raft 库。", "它只有一个文件。"],
])("the line %s isn't used as the description", (line, description) => {
  const markdown = `# Title\n\n${line}\n\n${description}\n`;
  expect(parseDocument(markdown, "a.md")).toMatchObject({
    description,
    body: expect.stringContaining(line),
  });
});

test("functions, classes and methods are found on their lines", () => {
  const code = [
    "// 任期 ≥ 1: function none() {}",
    "export function vote() {}",
    "class Log {",
    "  #append() {}",
    "}",
    "const count = () => vote();",
  ];
  const names = declarationsIn("a.ts", code.join("\n"));
  expect(Object.fromEntries(names)).toEqual({ 2: "vote", 3: "Log", 4: "append", 6: "count" });
});
