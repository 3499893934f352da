// Serves the images that are embedded in documents.
import type { APIRoute } from "astro";
import { linkedFiles } from "../../documents/linked-files.ts";
import { picturesIn } from "../../learn/pictures.ts";
import { readBytes } from "../../site/repository.ts";

export async function getStaticPaths(): Promise<{ params: { path: string } }[]> {
  // docs/raft.md doesn't have a page, but it's served as Markdown and still needs its diagrams.
  const ofChapters = picturesIn("en").map(({ path }) => path);
  const pictures = [...(await linkedFiles("picture")), ...ofChapters];
  return pictures.map((path) => ({ params: { path } }));
}

export const GET: APIRoute = ({ params }) => {
  const path = params["path"] ?? "";
  // Only SVG needs a content type, because browsers can sniff the other image formats.
  const headers = path.endsWith(".svg") ? { "content-type": "image/svg+xml" } : {};
  return new Response(readBytes(path), { headers });
};
