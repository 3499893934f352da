// Serves an index of the documents, for LLMs and other tools.
import type { APIRoute } from "astro";
import { indexText } from "../documents/plain-text.ts";

export const GET: APIRoute = ({ site }) => new Response(indexText(site));
