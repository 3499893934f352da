// All English documents in one file, for programs that read the site.
import type { APIRoute } from "astro";
import { fullText } from "../documents/plain-text.ts";

export const GET: APIRoute = ({ site }) => new Response(fullText(site));
