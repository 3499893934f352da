// Serves the dashboard's logo as the site's favicon.
import { markSvg } from "@quorate/dashboard/mark";

export const GET = () => new Response(markSvg, { headers: { "content-type": "image/svg+xml" } });
