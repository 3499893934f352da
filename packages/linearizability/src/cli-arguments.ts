// Parses and checks the arguments of the command.

import { parseArgs } from "node:util";

const models = ["register", "counter", "string-map", "lock", "expiring-lock"] as const;

export type Arguments = {
  readonly model: (typeof models)[number];
  /** A path, or `-` for standard input. */
  readonly file: string;
  /** Whether every value is `[key, value]`. */
  readonly independent: boolean;
  /** Where the picture of a counterexample goes. */
  readonly html: string | undefined;
  readonly maxSeconds: number;
  readonly output: "text" | "json";
};

/** Arguments that cannot be meant. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** The output of `--help`. */
export const usage = `Usage: linearizability check --model register|counter|string-map|lock|expiring-lock FILE

Checks a history of operations as Jepsen records them, one JSON event per line. FILE may be - for standard input.

  -m, --model NAME     register, counter, string-map, lock or expiring-lock
      --independent    every value is [key, value], as Jepsen's independent writes them
      --html OUT       draw the counterexample, if there is one, into the file OUT
      --max-seconds S  give up after S seconds (default 60)
  -o, --output FORM    text (default) or json: the last line is one JSON object
  -h, --help           this text

Exit code: 0 linearizable, 1 not linearizable, 2 undecided within --max-seconds, 3 bad input.
`;

/** Reads the arguments after the program's name; throws `UsageError`. */
export function readArguments(args: readonly string[]): Arguments | "help" {
  const { values, positionals } = parse(args);
  if (values.help === true) return "help";
  const [command, file, ...others] = positionals;
  if (command !== "check") throw new UsageError(command === undefined ? "no command" : `unknown command "${command}"`);
  if (file === undefined) throw new UsageError("no FILE");
  if (others.length > 0) throw new UsageError(`one FILE at a time, not also "${others.join('", "')}"`);
  const { model: name, html, output, "max-seconds": seconds } = values;
  const model = models.find((known) => known === name);
  if (model === undefined) throw new UsageError(name === undefined ? "no --model" : `unknown model "${name}"`);
  const maxSeconds = Number(seconds);
  if (seconds.trim() === "" || !Number.isFinite(maxSeconds) || maxSeconds < 0) {
    throw new UsageError(`--max-seconds is "${seconds}": give a number of seconds`);
  }
  if (output !== "text" && output !== "json") throw new UsageError(`unknown output "${output}"`);
  return { model, file, independent: values.independent === true, html, maxSeconds, output };
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        model: { type: "string", short: "m" },
        independent: { type: "boolean" },
        html: { type: "string" },
        "max-seconds": { type: "string", default: "60" },
        output: { type: "string", short: "o", default: "text" },
        help: { type: "boolean", short: "h" },
      },
    });
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}
