// Collects the repository files that documents link to, so that the site can publish them too.
import { getCollection } from "astro:content";
import type { Target } from "./links.ts";

export async function linkedFiles(kind: Target["kind"]): Promise<string[]> {
  const pages = await getCollection("docs");
  const links = pages.flatMap(({ data }) => data.linked);
  const paths = links.filter((link) => link.kind === kind).map((link) => link.path);
  return [...new Set(paths)];
}
