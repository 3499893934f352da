// Serves all the English documents as a single file, for LLMs and other tools.
import type { APIRoute } from "astro";
import { fullText } from "../documents/plain-text.ts";

export const GET: APIRoute = ({ site }) => new Response(fullText(site));
