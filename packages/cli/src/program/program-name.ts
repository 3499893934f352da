// Gives the command line the name of its program.
//
// Help texts and hints are written for a program named `quorate`, with variables such as
// `QUORATE_TOKEN`. Many hints come from libraries and from other nodes, which do not know the name
// of this program. So the name is translated in one place: variables when they are read, and texts
// when they are printed.

import { configOptions, type Environment } from "../config/flags.ts";

const DEFAULT_PREFIX = "QUORATE_";

/** Matches `quorate` as the first word of a command, but not in a path or the name of a package. */
const commandPattern = new RegExp(
  String.raw`(?<![\w/.@-])quorate(?= (?:start|status|doctor|leader|members|locks?|jobs|snapshot|` +
    String.raw`log|archive|backup|restore|recover|tls|token|config|completion)\b)`,
  "g",
);

/** The variables without a flag of `start`. `…` occurs in "QUORATE_… variables". */
const otherVariables =
  "ADMIN ENDPOINTS TOKEN TOKEN_FILE CA_FILE CERT_FILE KEY_FILE INSECURE …".split(" ");

/** The name of a program, and the environment variables that begin with that name. */
export class ProgramName {
  readonly name: string;
  /** The variables of the program under their default names: `SHOP_ID` is `QUORATE_ID` here. */
  readonly variables: Environment;
  readonly #prefix: string;
  #variableNames: ReadonlySet<string> | undefined;

  constructor(name: string, env: Environment) {
    const ownPrefix = `${name.toUpperCase().replaceAll("-", "_")}_`;
    const prefix = ownPrefix.startsWith(DEFAULT_PREFIX) ? DEFAULT_PREFIX : ownPrefix;
    const renamed = Object.entries(env)
      .filter(([variable]) => variable.startsWith(prefix))
      .map(([variable, value]) => [DEFAULT_PREFIX + variable.slice(prefix.length), value]);
    this.name = name;
    this.variables = Object.fromEntries(renamed);
    this.#prefix = prefix;
  }

  /** Returns a help text or a hint with the commands and the variables of this program. */
  translate(text: string): string {
    const renamed = text.replaceAll(commandPattern, this.name);
    if (this.#prefix === DEFAULT_PREFIX) return renamed;
    return renamed.replaceAll(/\bQUORATE_([A-Z\d_]+|…)/g, (word, suffix: string) =>
      this.#isVariable(suffix) ? this.#prefix + suffix : word,
    );
  }

  /** Error codes begin with `QUORATE_` too, and are the same in every program. */
  #isVariable(suffix: string): boolean {
    this.#variableNames ??= new Set([
      ...otherVariables,
      ...configOptions().map((flag) => flag.name().toUpperCase().replaceAll("-", "_")),
    ]);
    return this.#variableNames.has(suffix) || DEFAULT_PREFIX + suffix in this.variables;
  }
}
