// Every link of the built site leads to a file, and to an element if it has an anchor. With
// SITE_URL, this holds under that address and its base path.
import { fromMarkdown } from "mdast-util-from-markdown";
import { ELEMENT_NODE, parse, walkSync } from "ultrahtml";
import { visit } from "unist-util-visit";
import { expect, test } from "vitest";
import { builtFiles, home, readBuilt } from "./built-files.ts";

interface Page {
  readonly ids: Set<string>;
  /** The addresses that a reader can follow. */
  readonly links: Set<string>;
  /** The addresses that the browser loads with the page. */
  readonly parts: Set<string>;
}

const files = builtFiles();
const pages = new Map<string, Page>();
for (const [address, path] of files) {
  if (path.endsWith(".html")) pages.set(address, readPage(readBuilt(path)));
}

function readPage(html: string): Page {
  const page: Page = { ids: new Set(), links: new Set(), parts: new Set() };
  walkSync(parse(html), (node) => {
    if (node.type !== ELEMENT_NODE) return;
    const { id, href, src, rel, value } = node.attributes;
    if (id !== undefined) page.ids.add(id);
    if (src !== undefined) page.parts.add(src);
    if (href !== undefined && rel !== "canonical") {
      page[node.name === "a" ? "links" : "parts"].add(href);
    }
    // The choice of the language.
    if (node.name === "option" && value?.startsWith("/")) page.links.add(value);
  });
  return page;
}

function isBroken(link: string, from: string): boolean {
  const { origin, pathname, hash } = new URL(link, from);
  if (origin !== home.origin) return false;
  if (!files.has(origin + pathname)) return true;
  const page = pages.get(origin + pathname);
  if (hash === "" || page === undefined) return false;
  return !page.ids.has(decodeURIComponent(hash.slice(1)));
}

test("every link, anchor, picture, script and style of every page exists", () => {
  // A broken link of the header is on every page. One of them is enough for the report.
  const broken = new Map<string, string>();
  for (const [address, { links, parts }] of pages) {
    for (const link of [...links, ...parts]) {
      if (isBroken(link, address)) broken.set(link, address);
    }
  }
  expect([...broken].map(([link, address]) => `${link} in ${address}`)).toEqual([]);
  expect(pages.get(`${home.href}guides/`)?.links).toContain(`${home.pathname}guides/tables/state/`);
});

test("a Chinese page only leaves the Chinese site for pages that have one language", () => {
  const chinese = [...pages].filter(([address]) => address.startsWith(`${home.href}zh-cn/`));
  const strays = chinese.flatMap(([address, { links }]) => {
    const english = address.replace("/zh-cn/", "/");
    return [...links].filter((link) => {
      const [target = ""] = new URL(link, address).href.split("#");
      const hasChinese = pages.has(target.replace(home.href, `${home.href}zh-cn/`));
      return hasChinese && target !== english;
    });
  });
  expect(chinese.length).toBeGreaterThan(100);
  expect([...new Set(strays)]).toEqual([]);
});

test("the home page links to the adapter guide, which links to the API", () => {
  const linksOf = (page: string) => [...(pages.get(home.href + page)?.links ?? [])];
  expect(linksOf("")).toContain(`${home.pathname}guides/library/adapters/`);
  for (const target of ["contracts/#Transport", "conformance/#transportConformance"]) {
    expect(linksOf("zh-cn/guides/library/adapters/")).toContain(
      `${home.pathname}zh-cn/reference/api/${target}`,
    );
  }
});

test("no page loads a file from another host", () => {
  const parts = new Set([...pages.values()].flatMap((page) => [...page.parts]));
  const foreign = [...parts].filter((part) => new URL(part, home).origin !== home.origin);
  expect(foreign.filter((part) => !part.startsWith("data:"))).toEqual([]);
});

test.each(["llms.txt", "llms-full.txt"])("every link in %s exists", (path) => {
  const links: string[] = [];
  visit(fromMarkdown(readBuilt(path)), "link", ({ url }) => void links.push(url));
  expect(links.filter((link) => isBroken(link, home.href + path))).toEqual([]);
  expect(links).toContainEqual(expect.stringMatching(/\/guides\/operate\/backup\.md$/));
});
