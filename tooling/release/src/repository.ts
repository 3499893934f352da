// Derives the links of published manifests and documents from one setting: `"repository"` in the
// root's package.json.
import { dirname, join } from "node:path/posix";
import { codeOrTarget } from "@quorate/repo/markdown-links";

/** The web address of the repository, and the commit that is published. */
export type Source = { readonly repository: string; readonly commit: string };

/** Returns the web address. Throws if the setting is missing or has another form. */
export function repositoryOf({ repository }: { readonly repository?: unknown }): string {
  const address = typeof repository === "string" ? repository.replace(/(\.git)?\/?$/, "") : "";
  if (/^https:\/\/[\w.-]+\/[\w.-]+\/[\w.-]+$/.test(address)) return address;
  const found = repository === undefined ? "not set" : JSON.stringify(repository);
  throw new Error(
    `"repository" in the root's package.json is ${found}. ` +
      'Set it to "https://github.com/OWNER/NAME": see RELEASING.md.',
  );
}

export function manifestLinks({ repository, commit }: Source, folder: string): object {
  return {
    repository: { type: "git", url: `git+${repository}.git`, directory: folder },
    homepage: `${repository}/tree/${commit}/${folder}#readme`,
    bugs: { url: `${repository}/issues` },
  };
}

/**
 * Makes the relative links of the document at `path` absolute, so that they work on the registry's
 * pages. Each link names the commit, so it survives a later move of its target.
 */
export function absoluteLinks(
  markdown: string,
  { repository, commit }: Source,
  path: string,
): string {
  return markdown.replaceAll(codeOrTarget, (found) => {
    if (/^(`|#|[a-z]+:)/.test(found)) return found;
    // The host redirects "blob" to "tree" for folders.
    const view = isPicture(found) ? "raw" : "blob";
    return `${repository}/${view}/${commit}/${join(dirname(path), found)}`;
  });
}

export function isPicture(target: string): boolean {
  return /\.(svg|png|gif|jpe?g|webp)$/.test(target);
}
