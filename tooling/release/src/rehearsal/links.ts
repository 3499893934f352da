// Checks the links in a published document by resolving them the way the Git host would, down to
// the commit, file and heading.
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { linkTargets } from "@quorate/repo/markdown-links";
import { isPicture } from "../repository.ts";
import { readText, testRepository } from "./rehearsal.ts";

/** The repository's directory and its commit hashes. */
export type Host = { readonly checkout: string; readonly commits: readonly string[] };

/**
 * Returns the targets of any broken links. External links must use HTTPS, but they aren't fetched,
 * so that an outage elsewhere can't fail the check.
 */
export function brokenLinks(markdown: string, host: Host): readonly string[] {
  return linkTargets(markdown).filter((target) => !resolves(target, markdown, host));
}

function resolves(target: string, markdown: string, { checkout, commits }: Host): boolean {
  const [address = "", anchor] = target.split("#");
  if (address === "") return anchorsOf(markdown).includes(anchor ?? "");
  if (!address.startsWith(`${testRepository}/`)) return URL.parse(address)?.protocol === "https:";
  const [view, commit = "", ...parts] = address.slice(testRepository.length + 1).split("/");
  const path = join(checkout, ...parts);
  const isCommitted =
    commits.includes(commit) &&
    !parts.some((part) => ["..", "dist", "node_modules"].includes(part));
  if (!isCommitted || !existsSync(path) || isPicture(path) !== (view === "raw")) return false;
  const document = statSync(path).isDirectory() ? join(path, "README.md") : path;
  if (anchor === undefined) return true;
  return existsSync(document) && ["readme", ...anchorsOf(readText(document))].includes(anchor);
}

function anchorsOf(markdown: string): readonly string[] {
  const headings = markdown.replaceAll(/^```[^]*?^```/gm, "").match(/(?<=^#+ ).+/gm) ?? [];
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}
