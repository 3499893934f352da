// Opens the page that replays a simulation.
import { join } from "node:path";
import type { Page } from "@quorate/testkit/browser";
import { rolldown } from "rolldown";
import { openPage, type Visitor } from "../browser.ts";

/** Opens the page. `fragment` is empty, or a scenario such as `#v1.…`. */
export function openReplay(fragment = "", visitor: Visitor = {}): Promise<Page> {
  return openPage(`/playground/replay/${fragment}`, visitor);
}

/** From now on, the page gets `broken-worker.ts` when it starts a worker. */
export async function breakWorker(page: Page): Promise<void> {
  await using bundle = await rolldown({
    input: join(import.meta.dirname, "broken-worker.ts"),
    resolve: { conditionNames: ["quorate-source", "browser", "import", "default"] },
  });
  const { output } = await bundle.generate({ codeSplitting: false });
  const script = { contentType: "text/javascript", body: output[0].code };
  await page.route("**/worker-*.js", (route) => route.fulfill(script));
}
