// Compiles a model into a SPIN verifier, runs searches with it and parses the output.

import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { type Command, run, start } from "@quorate/testkit/processes";
import { type Model, models, type Settings } from "./models.ts";
import type { Tools } from "./tools.ts";

export const modelsFolder = join(import.meta.dirname, "../../spin/models");

export type Limits = {
  /** The maximum number of statements along any one search path. */
  readonly depth: number;
  readonly memoryMb: number;
  /** The state hash table has 2 ** `tableBits` slots. A small table only slows the search down. */
  readonly tableBits: number;
};

export type Report = {
  readonly states: number;
  /**
   * The property that was violated, or undefined if every state was visited without a violation.
   */
  readonly violated: string | undefined;
  /** The model's goals that the search never reached. */
  readonly unreached: readonly string[];
};

/**
 * Compiler flags for an exhaustive search that stores full states. Bitstate hashing or hash
 * compaction would use less memory, but could miss states. Partial order reduction wouldn't help,
 * because each model has only one process.
 */
const exactSearch = ["-DSAFETY", "-DNOREDUCE", "-DNOFAIR", "-DNOCOMP"];

export class Verifier implements Disposable {
  readonly #folder = temporaryFolder("spin");
  readonly #name: string;
  readonly #tools: Tools;
  readonly #limits: Limits;

  constructor({ name }: Pick<Model, "name">, tools: Tools, limits: Limits) {
    this.#name = name;
    this.#tools = tools;
    this.#limits = limits;
  }

  /** Builds the verifier. Must be called once, before the first search. */
  async compile(): Promise<void> {
    const { spin, compiler, env } = this.#tools;
    const cwd = this.#folder.path;
    await cp(modelsFolder, cwd, { recursive: true });
    await writeFile(join(cwd, "settings.h"), settingsHeader());
    const preprocess = ["-E", "-x", "c", "-o", "model.pml", `${this.#name}.pml`];
    await run([...compiler, ...preprocess], { cwd, env });
    // The C compiler has already expanded the macros, so use `cat` as SPIN's preprocessor.
    await run([spin, "-Pcat", "-a", "model.pml"], { cwd, env });
    await this.#build("pan", []);
  }

  /**
   * Searches for a violation, stopping at the first. Rejects if the search hits one of its limits.
   */
  async search(settings: Settings, depth = this.#limits.depth): Promise<Report> {
    const output = await this.#run(["./pan", `-m${depth}`], settings);
    const states = Number(/(\S+) states, stored/.exec(output)?.[1]);
    const violated = /^violated: (\w+)/m.exec(output)?.[1];
    if (violated === undefined && !isComplete(output)) {
      throw new Error(`the search of model "${this.#name}" did not complete:\n${output}`);
    }
    const source = await readFile(join(this.#folder.path, "model.pml"), "utf8");
    const goals = source.match(/(?<="reached: " ")\w+/g) ?? [];
    const unreached = goals.filter((name) => !output.includes(`reached: ${name}\n`));
    return { states, violated, unreached: [...new Set(unreached)] };
  }

  /**
   * Returns the steps that lead to a violation. The first trail that SPIN finds tends to be long,
   * so this searches again for a short one.
   */
  async trail(settings: Settings): Promise<string> {
    await this.#build("shortest", ["-DREACH"]);
    // Increase the depth gradually. A search that's too shallow finds nothing and writes no trail.
    for (let depth = 16; depth < 2 * this.#limits.depth; depth = Math.ceil(1.2 * depth)) {
      const output = await this.#run(["./shortest", `-m${depth}`], settings);
      if (output.includes("violated: ")) break;
    }
    const replay = await this.#run(["./shortest", "-r", "-S"], settings);
    const [steps = replay] = /^.*?violated: \w+/s.exec(replay) ?? [];
    return steps.replaceAll(/^reached: .*\n/gm, "");
  }

  [Symbol.dispose](): void {
    this.#folder[Symbol.dispose]();
  }

  async #build(program: string, flags: readonly string[]): Promise<void> {
    const { compiler, env } = this.#tools;
    const options = [...exactSearch, `-DMEMLIM=${this.#limits.memoryMb}`, ...flags];
    await run([...compiler, "-O1", "-w", ...options, "-o", program, "pan.c"], {
      cwd: this.#folder.path,
      env,
    });
  }

  /**
   * Runs a verifier and returns its output. The exit code is ignored, as it doesn't reflect the
   * result.
   */
  async #run(command: Command, settings: Settings): Promise<string> {
    const values = settingNames().map((name) => [name, String(settings[name] ?? 0)]);
    const place = {
      cwd: this.#folder.path,
      env: Object.fromEntries(values),
      deadlineMs: 3_600_000,
    };
    const { output } = await start([...command, "-n", `-w${this.#limits.tableBits}`], place).ended;
    return output;
  }
}

/** Returns true if the search was exhaustive, didn't hit any limit and found no errors. */
function isComplete(output: string): boolean {
  const isCutShort = /too small|not completed|MEMLIM|out of memory/i.test(output);
  return !isCutShort && output.includes("Full statespace search") && /errors: 0$/m.test(output);
}

/** Returns the bound and bug names from every model, because some models share their rules. */
function settingNames(): readonly string[] {
  const names = models.flatMap(({ short, mistakes }) => Object.keys({ ...short[0], ...mistakes }));
  return [...new Set(names)];
}

/** Generates Promela code that declares the settings and reads them from environment variables. */
function settingsHeader(): string {
  const names = settingNames();
  const reads = names.map((name) => `${name} = atoi(getenv("${name}"));`);
  return `hidden byte ${names.join(", ")};
inline readSettings() { c_code { ${reads.join("\n")} } }
`;
}
