// The house rules about documents and prose: their links, translations and wording.
import { dirname, join } from "node:path/posix";
import { firstExample, stampOf, translationsIn } from "../documents.ts";
import type { Findings, Repository } from "../repository.ts";

const screenLines = 16;

const forbiddenWordings = new Map([
  [/\b(TO[D]O|FIX[M]E|X[X]X)\b/, "do it now, or leave it out: no promises of later work"],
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

/** Relative links in documents lead to files or folders that exist. */
export function* links(repository: Repository): Findings {
  const paths = [".", ...repository.files.keys()];
  for (const { path, line, text } of linesOf(repository, (each) => each.endsWith(".md"))) {
    for (const [, link = ""] of text.matchAll(/\]\((?!#|[a-z]+:)([^)#\s]+)[^)]*\)/g)) {
      const target = join(dirname(path), link, "/");
      if (!paths.some((each) => `${each}/`.startsWith(target)))
        yield { path, line, message: `${link} does not exist: correct the link` };
    }
  }
}

/** The README of a published package begins with a picture and a command that installs all that its first example imports. */
export function* firstScreen({ published, files }: Repository): Findings {
  for (const { folder, manifest } of published) {
    const path = `${folder}/README.md`;
    const readme = files.get(path) ?? "";
    const screen = readme.split("\n").slice(0, screenLines).join("\n");
    if (!screen.includes("!["))
      yield { path, message: `add a picture to the first ${screenLines} lines` };
    if (!/^np[mx] /m.test(screen))
      yield { path, message: `add the install command to the first ${screenLines} lines` };
    const example = firstExample(readme);
    if (example === undefined && "." in Object(manifest.exports))
      yield { path, message: "add the smallest complete example, in TypeScript" };
    const installed = (readme.match(/npm install [^\n`#]+/g) ?? []).flatMap((command) =>
      command.split(" "),
    );
    for (const name of new Set(example?.match(/(?<=from ")(@quorate\/[\w-]+|quorate\b)/g))) {
      if (!installed.includes(name)) yield { path, message: `add ${name} to the install command` };
    }
  }
}

/** A translation ends with the hash of the English text that it translates, so that a change of that text is reported. */
export function* translations(repository: Repository): Findings {
  for (const { path, sourcePath, translation, source } of translationsIn(repository)) {
    const message = `${sourcePath} has changed: update this translation, then run "pnpm stamp-translations"`;
    if (!translation.includes(stampOf(source))) yield { path, message };
  }
}

/** No file contains promises of later work, the paths of one machine, a registry, or numbers of a tracker. */
export function* wording(repository: Repository): Findings {
  for (const { path, line, text } of linesOf(repository, () => true)) {
    for (const [pattern, remedy] of forbiddenWordings) {
      const subject = pattern.exec(text)?.[0];
      if (subject !== undefined) yield { path, line, message: `"${subject}": ${remedy}`, subject };
    }
  }
}

function linesOf({ files }: Repository, isMeant: (path: string) => boolean) {
  return [...files]
    .filter(([path]) => isMeant(path))
    .flatMap(([path, whole]) =>
      whole.split("\n").map((text, at) => ({ path, line: at + 1, text })),
    );
}
