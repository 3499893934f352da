// Serves the pictures that the documents show.
import type { APIRoute } from "astro";
import { linkedFiles } from "../../documents/linked-files.ts";
import { picturesIn } from "../../learn/pictures.ts";
import { readBytes } from "../../site/repository.ts";

export async function getStaticPaths(): Promise<{ params: { path: string } }[]> {
  // docs/raft.md is no page, but it is served as Markdown.
  const ofChapters = picturesIn("en").map(({ path }) => path);
  const pictures = [...(await linkedFiles("picture")), ...ofChapters];
  return pictures.map((path) => ({ params: { path } }));
}

export const GET: APIRoute = ({ params }) => {
  const path = params["path"] ?? "";
  // Browsers recognize the other formats by their first bytes.
  const headers = path.endsWith(".svg") ? { "content-type": "image/svg+xml" } : {};
  return new Response(readBytes(path), { headers });
};
