// Serves the pictures that the documents show.
import type { APIRoute } from "astro";
import { linkedFiles } from "../../documents/linked-files.ts";
import { readBytes } from "../../site/repository.ts";

export async function getStaticPaths(): Promise<{ params: { path: string } }[]> {
  const pictures = await linkedFiles("picture");
  return pictures.map((path) => ({ params: { path } }));
}

export const GET: APIRoute = ({ params }) => {
  const path = params["path"] ?? "";
  // Browsers recognize the other formats by their first bytes.
  const headers = path.endsWith(".svg") ? { "content-type": "image/svg+xml" } : {};
  return new Response(readBytes(path), { headers });
};
