// Derives the links of published manifests and documents from one setting: "repository" in the root's package.json.
import { dirname, join } from "node:path/posix";

/** The web address of the repository, and the commit that is published. */
export type Source = { readonly repository: string; readonly commit: string };

/** Matches code, which has no links, or the target of a link or picture. */
const codeOrTarget =
  /^```[^]*?^```|`[^`\n]*`|(?<=\]\(|^\[[^\]\n]+\]: |\b(?:src|srcset|href)=")[^\s)"]+/gm;

/** Returns the web address. Throws if the setting is missing or has another form. */
export function repositoryOf({ repository }: { readonly repository?: unknown }): string {
  const address = typeof repository === "string" ? repository.replace(/(\.git)?\/?$/, "") : "";
  if (/^https:\/\/[\w.-]+\/[\w.-]+\/[\w.-]+$/.test(address)) return address;
  const found = repository === undefined ? "not set" : JSON.stringify(repository);
  throw new Error(
    `"repository" in the root's package.json is ${found}. Set it to "https://github.com/OWNER/NAME": see RELEASING.md.`,
  );
}

export function manifestLinks({ repository, commit }: Source, folder: string): object {
  return {
    repository: { type: "git", url: `git+${repository}.git`, directory: folder },
    homepage: `${repository}/tree/${commit}/${folder}#readme`,
    bugs: { url: `${repository}/issues` },
  };
}

/** Makes the links of the document at `path` work on the registry's pages. They name the commit, so later moves do not break them. */
export function absoluteLinks(
  markdown: string,
  { repository, commit }: Source,
  path: string,
): string {
  return markdown.replaceAll(codeOrTarget, (found) => {
    if (/^(`|#|[a-z]+:)/.test(found)) return found;
    // The host redirects "blob" to "tree" for folders.
    return `${repository}/${isPicture(found) ? "raw" : "blob"}/${commit}/${join(dirname(path), found)}`;
  });
}

export function linkTargets(markdown: string): readonly string[] {
  return (markdown.match(codeOrTarget) ?? []).filter((found) => !found.startsWith("`"));
}

export function isPicture(target: string): boolean {
  return /\.(svg|png|gif|jpe?g|webp)$/.test(target);
}
