// Lists the CLI flags that set config keys. The command reference leaves these out, because they're
// documented on their own page.
import { configKeys, flagOf } from "@quorate/cli/reference";

/** The flags that correspond to config keys, formatted as they appear in `--help`. */
export const keyFlags: ReadonlySet<string> = new Set(configKeys.map((key) => flagOf(key).flags));
