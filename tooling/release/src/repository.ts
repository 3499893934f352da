// Generates the links in published manifests and documents from the `repository` field in the root
// package.json.
import { dirname, join } from "node:path/posix";
import { codeOrTarget } from "@quorate/repo/markdown-links";

/** The repository's URL and the commit being published. */
export type Source = { readonly repository: string; readonly commit: string };

/**
 * Returns the repository's URL. Throws if the field is missing or isn't of the form
 * `https://HOST/OWNER/NAME`.
 */
export function repositoryOf({ repository }: { readonly repository?: unknown }): string {
  const address = typeof repository === "string" ? repository.replace(/(\.git)?\/?$/, "") : "";
  if (/^https:\/\/[\w.-]+\/[\w.-]+\/[\w.-]+$/.test(address)) return address;
  const found = repository === undefined ? "not set" : JSON.stringify(repository);
  throw new Error(
    `"repository" in the root package.json is ${found}. Set it to ` +
      '"https://github.com/OWNER/NAME" (see RELEASING.md).',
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
 * Rewrites relative links in the document at `path` as absolute URLs, so that they work on the
 * registry's website. Links are pinned to the commit so that they don't break if the target is
 * moved later.
 */
export function absoluteLinks(
  markdown: string,
  { repository, commit }: Source,
  path: string,
): string {
  return markdown.replaceAll(codeOrTarget, (found) => {
    if (/^(`|#|[a-z]+:)/.test(found)) return found;
    // "blob" works for directories too, because the Git host redirects it to "tree".
    const view = isPicture(found) ? "raw" : "blob";
    return `${repository}/${view}/${commit}/${join(dirname(path), found)}`;
  });
}

export function isPicture(target: string): boolean {
  return /\.(svg|png|gif|jpe?g|webp)$/.test(target);
}
