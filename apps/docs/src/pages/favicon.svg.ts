// The site has the mark of the cluster page.
import { markSvg } from "@quorate/dashboard/mark";

export const GET = () => new Response(markSvg, { headers: { "content-type": "image/svg+xml" } });
