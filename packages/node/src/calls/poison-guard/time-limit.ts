// Interrupts a retry that runs for too long, for example because of an infinite loop or a slow
// regular expression. See poison-guard.ts.

import { codeOf } from "@quorate/contracts";
import { inInterruptibleContext } from "@quorate/contracts/internal";

/**
 * Calls `run` and returns its result, or undefined if it timed out. `run` can be interrupted at any
 * point.
 */
export type TimeLimit = <T extends object>(run: () => T, kind?: "query") => T | undefined;

export const TIME_LIMIT_MS = 1000;
/**
 * How many times a retry must hit the time limit before we reject it. Once isn't enough, because
 * the limit uses wall-clock time, so a healthy command can hit it if the process is paused.
 */
export const MAX_TIMEOUTS = 2;

type Vm = {
  createContext(globals: object): object;
  runInContext(code: string, context: object, options: { timeout: number }): unknown;
};
type Runtime = { readonly process?: { getBuiltinModule?(name: string): unknown } };

/** Returns a time limit enforced by `node:vm`. In browsers, calls run without a limit. */
export function vmTimeLimit(): TimeLimit {
  // Look the module up at run time, because importing it would break browser bundles.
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
