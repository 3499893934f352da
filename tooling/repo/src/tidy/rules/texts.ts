// Lint rules for documentation and other prose, covering translations, references to guides, and
// wording.
import { codeOf, stampOf, translationsIn } from "../documents.ts";
import type { Findings, Repository } from "../repository.ts";

const guidePath = /(?<![\w-]\/?)docs\/[\w./-]+\.md\b/g;

const npmInstall = /\bnpm (install|create)( [\w-]+)* (@quorate\/|quorate\b)/;
/**
 * Matches a link to the install guide. A plain path counts too, because templates are copied out of
 * the repository and can't use relative links.
 */
const installGuide = /(\]\(|\/)install(\.zh-CN)?\.md\b/;

const forbiddenWordings = new Map([
  [
    /(?<![\w.-])\/(work|root)\/[\w.]/,
    "this absolute path only exists on one host; use a relative path",
  ],
  [
    /\bregistry\.[\w-]+(\.[\w-]+)*\.(org|com|net|dev|io)\b/,
    "refer to the package by name, without naming a registry",
  ],
  [
    /\bissues?(\/| ?#)\d+\b|\b(issue|pull request) \d+\b/i,
    "describe the issue instead, since readers can't look up its number",
  ],
]);

/**
 * Checks that each translation ends with the current hash of its English original, so that stale
 * translations are noticed. The code blocks must match too, because only the English ones are
 * tested.
 */
export function* translations(repository: Repository): Findings {
  for (const { path, sourcePath, translation, source } of translationsIn(repository)) {
    const message = `${sourcePath} has changed; update this translation, then run \`pnpm stamp-translations\``;
    if (!translation.includes(stampOf(source))) yield { path, message };

    const original = codeOf(source);
    const translated = codeOf(translation);
    for (let at = 0; at < Math.max(original.length, translated.length); at++) {
      if (original[at] === translated[at]) continue;
      yield {
        path,
        message: `code block ${at + 1} differs from ${sourcePath}; copy it from there`,
      };
      break;
    }
  }
}

/**
 * Checks that guides mentioned in comments, messages and manifests exist. The link checker only
 * reads Markdown, so it wouldn't notice these references breaking when a guide is moved.
 */
export function* namedGuides(repository: Repository): Findings {
  // Skip the tests for the tooling and the documentation site, which use made-up repositories.
  const isMeant = (path: string) => !/\.md$|^(tooling\/[^/]+|apps\/docs)\/test\//.test(path);
  for (const { path, line, text } of linesOf(repository, isMeant)) {
    for (const subject of text.match(guidePath) ?? []) {
      if (repository.files.has(subject)) continue;
      yield {
        path,
        line,
        subject,
        message: `${subject} doesn't exist; see docs/README.md for the list of guides`,
      };
    }
  }
}

/**
 * Until the first release, any page that installs a package from npm must also link to the install
 * guide, which explains what to do instead.
 */
export function* installNotes(repository: Repository): Findings {
  const message = "Quorate isn't on npm yet, so add a link to docs/install.md";
  for (const [path, text] of repository.files) {
    const isPage = path.endsWith(".md") && !/^docs\/install\.|CHANGELOG\.md$/.test(path);
    if (isPage && npmInstall.test(text) && !installGuide.test(text)) yield { path, message };
  }
}

/** Checks that files don't contain host-specific paths, registry hostnames or issue numbers. */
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
