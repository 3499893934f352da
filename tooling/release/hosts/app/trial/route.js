// A Next.js route handler that runs the smoke test.
import { mkdtempSync } from "node:fs";
import { tryQuorate } from "../../trial.mjs";

export const dynamic = "force-dynamic";

export async function GET() {
  return new Response(await tryQuorate(mkdtempSync("data-")));
}
