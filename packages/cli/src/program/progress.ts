// Reports download progress on stderr. It prints whole lines so that the output works in log files
// as well as terminals, and it stays silent for short downloads.

import { bytesText } from "@quorate/contracts/internal";
import type { CliIo } from "./cli.ts";

type Output = { readonly io: Pick<CliIo, "stderr"> };
type Progress = { readonly doneBytes: number; readonly totalBytes: number };

const INTERVAL_MS = 2000;

/** Returns an `onProgress` callback that prints at most one line per percentage point. */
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
    io.stderr(`  read ${bytesText(doneBytes)} of ${bytesText(totalBytes)} (${percent}%)\n`);
  };
}
