// The index of the documents, for programs that read the site.
import type { APIRoute } from "astro";
import { indexText } from "../documents/plain-text.ts";

export const GET: APIRoute = ({ site }) => new Response(indexText(site));
