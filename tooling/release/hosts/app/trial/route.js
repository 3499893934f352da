// A route of Next.js.
import { mkdtempSync } from "node:fs";
import { tryQuorate } from "../../trial.mjs";

export const dynamic = "force-dynamic";

export async function GET() {
  return new Response(await tryQuorate(mkdtempSync("data-")));
}
