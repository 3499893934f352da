// Interrupts a retry that runs for too long, such as an endless loop or a slow regular expression.
// See poison-guard.ts.

import { codeOf } from "@quorate/contracts";
import { inInterruptibleContext } from "@quorate/contracts/internal";

/** Returns the result of `run`, or undefined if `run` was interrupted at an arbitrary point. */
export type TimeLimit = <T extends object>(run: () => T, kind?: "query") => T | undefined;

export const TIME_LIMIT_MS = 1000;

type Vm = {
  createContext(globals: object): object;
  runInContext(code: string, context: object, options: { timeout: number }): unknown;
};
type Runtime = { readonly process?: { getBuiltinModule?(name: string): unknown } };

/** Returns a limit that uses `node:vm`. In browsers, it limits nothing. */
export function vmTimeLimit(): TimeLimit {
  // An import would break the bundles for browsers.
  const vm = (globalThis as Runtime).process?.getBuiltinModule?.("node:vm") as Vm | undefined;
  if (vm === undefined) return (run) => run();
  const globals: { run?: () => void } = {};
  let context: object | undefined;
  return <T>(run: () => T) => {
    let result: T | undefined;
    globals.run = () => {
      result = run();
    };
    context ??= vm.createContext(globals);
    const limited = vm.runInContext.bind(vm, "run()", context, { timeout: TIME_LIMIT_MS });
    try {
      inInterruptibleContext(limited);
      return result;
    } catch (error) {
      if (codeOf(error) === "ERR_SCRIPT_EXECUTION_TIMEOUT") return undefined;
      throw error;
    } finally {
      delete globals.run;
    }
  };
}
