// Shows the progress of a download on stderr. It prints whole lines, which suit a log as well as a
// terminal, and nothing for a short download.

import type { CliIo } from "./cli.ts";
import { bytesText } from "./table.ts";

type Output = { readonly io: Pick<CliIo, "stderr"> };
type Progress = { readonly doneBytes: number; readonly totalBytes: number };

const INTERVAL_MS = 2000;

/** Returns a function for `onProgress`. It prints at most one line for each percent. */
export function progressPrinter({ io }: Output): (progress: Progress) => void {
  let printedAtMs = performance.now();
  let printedPercent: number | undefined;
  return ({ doneBytes, totalBytes }) => {
    const percent = Math.floor((100 * doneBytes) / totalBytes);
    const endsLongDownload = percent === 100 && printedPercent !== undefined;
    const isDue = endsLongDownload || performance.now() - printedAtMs >= INTERVAL_MS;
    if (!isDue || percent === printedPercent) return;
    printedAtMs = performance.now();
    printedPercent = percent;
    io.stderr(`  read ${bytesText(doneBytes)} of ${bytesText(totalBytes)} (${percent} %)\n`);
  };
}
