// Implements `quorate-counter export`, which prints counters and registers as JSON lines.

import { addReadOptions, type ReadFlags } from "@quorate/cli";
import { isQuorateError, QuorateError } from "@quorate/contracts";
import { maxPageEntries, type Page } from "@quorate/state";
import type { Context } from "./arguments.ts";
import { describeCounts, type ExportedRecord, lineOf } from "./export-format.ts";
import { retryWhileThrottled } from "./throttling.ts";

export function addExportCommand(cli: Context): void {
  addReadOptions(cli.program.command("export [prefix]"))
    .description("print the counters and registers that match a prefix as JSON lines")
    .action((prefix = "", flags: ReadFlags) => exportRecords(cli, prefix, flags));
}

async function exportRecords(cli: Context, prefix: string, flags: ReadFlags): Promise<void> {
  await using client = cli.connect();
  const { signal: readerLeft } = cli.watchOptions();
  const exported = { counters: 0, registers: 0 };
  try {
    for (const table of ["counters", "registers"] as const) {
      const readPage = (after?: string) =>
        retryWhileThrottled<Page<ExportedRecord>>(() =>
          client.read[table].inspectPage({ prefix, after, limit: maxPageEntries }, flags),
        );
      for await (const { entries } of pagesOf(readPage)) {
        const live = entries.filter(([, record]) => record.remainingMs !== 0);
        await cli.printJsonLines(live.map(([key, record]) => lineOf(table, key, record)));
        if (readerLeft.aborted) return;
        exported[table] += live.length;
        cli.showProgress(`exported ${describeCounts(exported)}`);
      }
    }
  } catch (error) {
    if (!isQuorateError(error) || exported.counters + exported.registers === 0) throw error;
    const progress = `the export is incomplete, with only ${describeCounts(exported)}`;
    throw new QuorateError({
      code: error.code,
      message: `${progress}: ${error.message}`,
      hint: error.hint,
      retryable: error.retryable,
      details: { ...error.details, ...exported },
      cause: error,
    });
  }
}

/** Reads one page ahead, so that the node is busy while the previous page is being printed. */
async function* pagesOf<Value>(
  readPage: (after?: string) => Promise<Page<Value>>,
): AsyncIterable<Page<Value>> {
  let reading: Promise<Page<Value>> | undefined = readPage();
  while (reading !== undefined) {
    const page: Page<Value> = await reading;
    reading = page.next === undefined ? undefined : readPage(page.next);
    // The read can fail before it's awaited, which mustn't count as an unhandled rejection.
    reading?.catch(() => {});
    yield page;
  }
}
