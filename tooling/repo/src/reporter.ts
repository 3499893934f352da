// Extends Vitest's JSON report with errors that occur outside any test. Vitest leaves those out, so
// the summary at the end of a long run could otherwise say that a task failed, but not why.
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { JsonReporter, type TestModule } from "vitest/node";

type UnhandledError = { readonly message: string; readonly VITEST_TEST_NAME?: string };

export class ReporterWithErrors extends JsonReporter {
  override async onTestRunEnd(
    modules: readonly TestModule[],
    errors: readonly UnhandledError[] = [],
  ): Promise<void> {
    await super.onTestRunEnd(modules);
    const path = resolve(this.ctx.config.root, this.options.outputFile ?? "");
    const report: object = JSON.parse(readFileSync(path, "utf8"));
    const unhandledErrors = [...new Set(errors.map(describe))];
    writeFileSync(path, JSON.stringify({ ...report, unhandledErrors }));
  }
}

function describe({ message, VITEST_TEST_NAME: test }: UnhandledError): string {
  return test === undefined ? message : `${message} (during or after "${test}")`;
}
