// Implements `quorate-counter import`, which sets the counters and registers that a file lists.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import type { Context } from "./arguments.ts";
import { countOf, describeCounts, parseLine } from "./export-format.ts";
import { BatchWriter, type Failure } from "./import-batches.ts";
import { describeFile, linesOf } from "./input-file.ts";
import { MAX_JSON_BYTES } from "./value-source.ts";

export function addImportCommand(cli: Context): void {
  cli.program
    .command("import <file>")
    .description("set the counters and registers in an export (use - for standard input)")
    .action((file: string) => importFile(cli, file));
}

async function importFile(cli: Context, file: string): Promise<void> {
  const writer = new BatchWriter(cli);
  let line = 0;
  let expired = 0;
  let unreadable: Failure | undefined;
  for await (const bytes of linesOf(file, MAX_JSON_BYTES)) {
    line += 1;
    let record: ReturnType<typeof parseLine>;
    try {
      record = parseLine(bytes);
    } catch (error) {
      unreadable = { error, line, lastLine: line };
      break;
    }
    if (record === "expired") expired += 1;
    else if (record !== "blank") await writer.add(record, { line, sizeBytes: bytes.length });
    if (writer.failure !== undefined) break;
  }
  // Write the lines before an unreadable one too, so that it's clear where the import stopped.
  await writer.finish();
  const failure = writer.failure ?? unreadable;
  if (failure !== undefined) throw explain(failure, file, writer.imported);

  const skipped = expired === 0 ? "" : `, and skipped ${countOf(expired, "expired record")}`;
  const summary = `imported ${describeCounts(writer.imported)}${skipped}\n`;
  cli.print({ ...writer.imported, expired }, summary);
}

/** Adds the line and the progress so far to an error. */
function explain(failure: Failure, file: string, imported: BatchWriter["imported"]): unknown {
  const { error, line, lastLine } = failure;
  if (!isQuorateError(error)) return error;
  const lines = line === lastLine ? `line ${line}` : `lines ${line} to ${lastLine}`;
  const progress =
    imported.counters + imported.registers === 0
      ? "No earlier lines were imported."
      : `Imported ${describeCounts(imported)}, including everything before line ${line}.`;
  const isUnknown = error.outcome === "unknown";
  const hint = isUnknown ? "Check the cluster with `quorate-counter status`." : error.hint;
  return new QuorateError({
    code: error.code,
    message: `can't import ${lines} of ${describeFile(file)}: ${error.message}`,
    hint: `${hint}\n${progress} It's safe to run the import again.`,
    retryable: error.retryable,
    details: { ...error.details, line, ...imported },
    cause: error,
  });
}
