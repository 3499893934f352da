// Runs the commands of a test run, and prints one line for each. The output of a command goes to a
// file in reports/logs, and is printed only if the command fails.
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { failure, nothing, type Result } from "./report.ts";
import { type Command, run } from "./run.ts";

export interface Step {
  /** Also the name of the log file, so it is unique within a run. */
  readonly title: string;
  readonly command: Command;
  /** Reads the counts of the tests after the command has ended. */
  readonly readResult?: () => Result;
}

/** After this long without a line, the titles of the running steps are printed. */
const silenceMs = 60_000;

export class Progress {
  readonly #logFolder: string;
  readonly #print: (line: string) => void;
  readonly #running = new Set<string>();
  readonly #failed: string[] = [];
  readonly #reminder = setInterval(() => this.#printRunning(), silenceMs).unref();

  /** Deletes the logs of the previous run. */
  constructor(logFolder: string, print: (line: string) => void = console.log) {
    this.#logFolder = logFolder;
    this.#print = print;
    rmSync(logFolder, { recursive: true, force: true });
    mkdirSync(logFolder, { recursive: true });
  }

  async run({ title, command, readResult }: Step): Promise<Result> {
    const startMs = performance.now();
    const log = openSync(this.#logPath(title), "w");
    this.#running.add(title);
    const code = await run({ ...command, output: log });
    this.#running.delete(title);
    closeSync(log);

    let result = readResult?.() ?? nothing;
    // A command can fail although its report is green, for example if it crashes after its tests.
    if (code !== 0 && result.failed === 0) {
      const { failed, problems } = failure(`${title} ended with exit code ${code}`);
      result = { ...result, failed, problems };
    }
    if (result.failed > 0) this.#failed.push(title);

    const mark = result.failed > 0 ? "✗" : "✓";
    const seconds = `${Math.round((performance.now() - startMs) / 1000)} s`;
    const count = result.passed + result.failed + result.skips.length;
    const tests = readResult === undefined ? "" : `${count} tests`;
    this.#print(`${mark} ${title.padEnd(28)}${tests.padStart(11)}${seconds.padStart(8)}`);
    this.#reminder.refresh();
    return result;
  }

  /** Prints the output of each step that failed. */
  close(): void {
    clearInterval(this.#reminder);
    for (const title of this.#failed) {
      this.#print(`\n── ${title}`);
      this.#print(failuresIn(this.#logPath(title)));
    }
  }

  #printRunning(): void {
    this.#print(`  running: ${[...this.#running].join(", ")}`);
  }

  #logPath(title: string): string {
    return join(this.#logFolder, `${title.replaceAll(/\W+/g, "-")}.log`);
  }
}

/**
 * Returns the text of a log. If vitest has listed failures, it omits the lines before that list.
 */
function failuresIn(path: string): string {
  const text = stripVTControlCharacters(readFileSync(path, "utf8")).trimEnd();
  const start = text.search(/^⎯+ (?:Failed|Unhandled) /m);
  return start === -1 ? text : `The whole output is in ${path}.\n${text.slice(start)}`;
}
