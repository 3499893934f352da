// The house rules about documents and prose: their width, links, translations and wording.
import { linkTargets } from "../../markdown-links.ts";
import { codeOf, firstExample, sourceOf, stampOf, translationsIn } from "../documents.ts";
import type { Findings, Repository } from "../repository.ts";
import { lineAt } from "../source.ts";

const maximumColumns = 100;
const guidePath = /(?<![\w-]\/?)docs\/[\w./-]+\.md\b/g;

const forbiddenWordings = new Map([
  [/(?<![\w.-])\/(work|root)\/[\w.]/, "an absolute path of one machine: make it relative"],
  [
    /\bregistry\.[\w-]+(\.[\w-]+)*\.(org|com|net|dev|io)\b/,
    "packages are named, registries are not",
  ],
  [
    /\bissues?(\/| ?#)\d+\b|\b(issue|pull request) \d+\b/i,
    "say it in words: readers cannot open a tracker's number",
  ],
]);

/**
 * Comments and Markdown are at most 100 columns wide. The formatter wraps neither. A table row may
 * be wider, because it cannot be wrapped, and the target of a link does not count.
 */
export function* width(repository: Repository): Findings {
  const message = `this line is wider than ${maximumColumns} columns: wrap it`;
  for (const { path, line, text } of linesOf(repository, isHandWrittenMarkdown)) {
    const isTableOrHtml = /^\s*[|<]/.test(text);
    if (!isTableOrHtml && isTooWide(text)) yield { path, line, message };
  }
  for (const { path, line, text } of linesOf(repository, hasHashComments)) {
    if (/^\s*#/.test(text) && isTooWide(text)) yield { path, line, message };
  }
  for (const { path, text, comments } of repository.sources) {
    const lines = text.split("\n");
    for (const { start, end } of comments) {
      const lastLine = lineAt(text, end);
      for (let line = lineAt(text, start); line <= lastLine; line++) {
        if (isTooWide(lines[line - 1] ?? "")) yield { path, line, message };
      }
    }
  }
}

/** The README of a published package has an example, and installs every package that it imports. */
export function* firstExamples({ published, files }: Repository): Findings {
  for (const { folder, manifest } of published) {
    const path = `${folder}/README.md`;
    const readme = files.get(path) ?? "";
    const example = firstExample(readme);
    if (example === undefined && "." in Object(manifest.exports)) {
      yield { path, message: "add the smallest complete example, in TypeScript" };
    }
    const installed = (readme.match(/npm install [^\n`#]+/g) ?? []).flatMap((command) =>
      command.split(" "),
    );
    for (const name of new Set(example?.match(/(?<=from ")(@quorate\/[\w-]+|quorate\b)/g))) {
      if (!installed.includes(name)) yield { path, message: `add ${name} to the install command` };
    }
  }
}

/**
 * A translation ends with the hash of its English source, so a change of the source is found. It
 * also has the same code, because the tests run only the code of the source.
 */
export function* translations(repository: Repository): Findings {
  for (const { path, sourcePath, translation, source } of translationsIn(repository)) {
    const message = `${sourcePath} has changed: update this file, and run "pnpm stamp-translations"`;
    if (!translation.includes(stampOf(source))) yield { path, message };

    const original = codeOf(source);
    const translated = codeOf(translation);
    for (let at = 0; at < Math.max(original.length, translated.length); at++) {
      if (original[at] === translated[at]) continue;
      yield { path, message: `block ${at + 1} of code differs from ${sourcePath}: copy it` };
      break;
    }
  }
}

/**
 * A link names its target relative to the document. A target that begins with a slash works on the
 * host of the repository, but not in a published README.
 */
export function* relativeLinks(repository: Repository): Findings {
  for (const { path, line, text } of linesOf(repository, isHandWrittenMarkdown)) {
    for (const target of linkTargets(text).filter((each) => each.startsWith("/"))) {
      yield { path, line, message: `write the link to ${target} relative to this file` };
    }
  }
}

/**
 * A guide that a comment, a message or a manifest names exists. The check of links reads only
 * Markdown, so it misses these places when a guide moves.
 */
export function* namedGuides(repository: Repository): Findings {
  // The tests of the tools and of the site describe invented repositories.
  const isMeant = (path: string) => !/\.md$|^(tooling\/[^/]+|apps\/docs)\/test\//.test(path);
  for (const { path, line, text } of linesOf(repository, isMeant)) {
    for (const subject of text.match(guidePath) ?? []) {
      if (repository.files.has(subject)) continue;
      yield { path, line, subject, message: `${subject} does not exist: see docs/README.md` };
    }
  }
}

/** Each index links to every guide, or to its translation. */
export function* indexedGuides({ files }: Repository): Findings {
  const documents = [...files.keys()].filter((path) => /^docs\/.+\.md$/.test(path));
  const indexes = documents.filter((path) => path.startsWith("docs/README."));
  const guides = documents.filter((path) => !indexes.includes(path) && sourceOf(path) === path);
  for (const path of indexes) {
    const listed = linkTargets(files.get(path) ?? "").map((target) => sourceOf(`docs/${target}`));
    for (const subject of guides.filter((guide) => !listed.includes(guide))) {
      yield { path, subject, message: `add a link to ${subject}` };
    }
  }
}

/** No file contains the paths of one machine, a registry, or numbers of a tracker. */
export function* wording(repository: Repository): Findings {
  for (const { path, line, text } of linesOf(repository, () => true)) {
    for (const [pattern, remedy] of forbiddenWordings) {
      const subject = pattern.exec(text)?.[0];
      if (subject !== undefined) yield { path, line, message: `"${subject}": ${remedy}`, subject };
    }
  }
}

function isTooWide(line: string): boolean {
  const withoutTargets = line.replaceAll(/\]\([^)]*\)|https?:\/\/\S+/g, "]");
  return withoutTargets.length > maximumColumns;
}

function isHandWrittenMarkdown(path: string): boolean {
  return path.endsWith(".md") && !path.endsWith("/api-report.md");
}

function hasHashComments(path: string): boolean {
  return /\.(sh|ya?ml|service)$|(^|\/)Dockerfile$|^\.ci\//.test(path);
}

function linesOf({ files }: Repository, isMeant: (path: string) => boolean) {
  return [...files]
    .filter(([path]) => isMeant(path))
    .flatMap(([path, whole]) =>
      whole.split("\n").map((text, at) => ({ path, line: at + 1, text })),
    );
}
