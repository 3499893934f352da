// Compiles `member.ts` to JavaScript, so that the startup benchmark doesn't include the time that
// Node.js takes to load its type stripper.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { join } from "node:path";

/** The member and the files that it imports at run time, relative to `src`. */
const modules = ["library/member", "library/adapters", "control-port"];
const sources = join(import.meta.dirname, "..");
/** Write the output inside this package, so that the compiled program can find its dependencies. */
const output = join(sources, "../dist");

let isCompiled = false;

/** Returns the path of the compiled program, compiling it on the first call. */
export function compiledMember(): string {
  if (!isCompiled) {
    mkdirSync(join(output, "library"), { recursive: true });
    for (const name of modules) {
      const code = stripTypeScriptTypes(readFileSync(join(sources, `${name}.ts`), "utf8"));
      writeFileSync(join(output, `${name}.js`), code.replaceAll('.ts";', '.js";'));
    }
    isCompiled = true;
  }
  return join(output, "library/member.js");
}
