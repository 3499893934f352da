// Compiles a model into SPIN's verifier, runs searches with it, and reads their reports.

import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { type Command, run, start } from "@quorate/testkit/processes";
import { type Model, models, type Settings } from "./models.ts";
import type { Tools } from "./tools.ts";

export const modelsFolder = join(import.meta.dirname, "../../spin/models");

export type Limits = {
  /** The most statements on one path of the search. */
  readonly depth: number;
  readonly memoryMb: number;
  /** The table of states has 2 ** `tableBits` slots. Too few slots only make the search slower. */
  readonly tableBits: number;
};

export type Report = {
  readonly states: number;
  /** The property that was violated. Without one, the search has visited every state. */
  readonly violated: string | undefined;
  /** The situations that the model names as goals, and that the search has not reached. */
  readonly unreached: readonly string[];
};

/**
 * The verifier stores whole states. Bit states or hash compaction would need less memory, but could
 * miss states. A model has one process, so partial order reduction would gain nothing.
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

  /** Call it once, before the first search. */
  async compile(): Promise<void> {
    const { spin, compiler, env } = this.#tools;
    const cwd = this.#folder.path;
    await cp(modelsFolder, cwd, { recursive: true });
    await writeFile(join(cwd, "settings.h"), settingsHeader());
    const preprocess = ["-E", "-x", "c", "-o", "model.pml", `${this.#name}.pml`];
    await run([...compiler, ...preprocess], { cwd, env });
    // The compiler has expanded the macros already, so SPIN's preprocessor only copies the file.
    await run([spin, "-Pcat", "-a", "model.pml"], { cwd, env });
    await this.#build("pan", []);
  }

  /** Searches until the first violation. Rejects if a limit has cut the search short. */
  async search(settings: Settings, depth = this.#limits.depth): Promise<Report> {
    const output = await this.#run(["./pan", `-m${depth}`], settings);
    const states = Number(/(\S+) states, stored/.exec(output)?.[1]);
    const violated = /^violated: (\w+)/m.exec(output)?.[1];
    if (violated === undefined && !isComplete(output)) {
      throw new Error(`the search of ${this.#name} is not complete:\n${output}`);
    }
    const source = await readFile(join(this.#folder.path, "model.pml"), "utf8");
    const goals = source.match(/(?<="reached: " ")\w+/g) ?? [];
    const unreached = goals.filter((name) => !output.includes(`reached: ${name}\n`));
    return { states, violated, unreached: [...new Set(unreached)] };
  }

  /** Returns the steps to a violation. The first trail is long, so this looks for a short one. */
  async trail(settings: Settings): Promise<string> {
    await this.#build("shortest", ["-DREACH"]);
    // A search that the depth cuts short finds nothing, and leaves no trail.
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

  /** The exit code of a verifier does not tell its result, so only the output is returned. */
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

/** True if the verifier has stored whole states, has met no limit, and has found no error. */
function isComplete(output: string): boolean {
  const isCutShort = /too small|not completed|MEMLIM|out of memory/i.test(output);
  return !isCutShort && output.includes("Full statespace search") && /errors: 0$/m.test(output);
}

/** The bounds and mistakes of all models, because some models share their rules. */
function settingNames(): readonly string[] {
  const names = models.flatMap(({ short, mistakes }) => Object.keys({ ...short[0], ...mistakes }));
  return [...new Set(names)];
}

/** Returns the Promela that declares the settings, and reads them from the environment. */
function settingsHeader(): string {
  const names = settingNames();
  const reads = names.map((name) => `${name} = atoi(getenv("${name}"));`);
  return `hidden byte ${names.join(", ")};
inline readSettings() { c_code { ${reads.join("\n")} } }
`;
}
