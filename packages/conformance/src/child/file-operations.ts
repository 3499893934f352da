// Intercepts the synchronous, callback and promise APIs of `node:fs` in a child process. File I/O
// from native code or worker threads bypasses these hooks.

import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";

/** Describes a `node:fs` call that's about to run. */
export type FileOperation = {
  /** The function name, without any `Sync` suffix. */
  readonly name: string;
  /** `change` covers modifications other than writing data, such as renaming a file. */
  readonly effect: "read" | "write" | "change" | "sync";
  /** A path or file descriptor. */
  readonly target: unknown;
  /** The destination path of a rename, link or copy. */
  readonly destination: unknown;
  /** True if the call does its own fsync, for example because the `flush` option is set. */
  readonly flushes: boolean;
  /**
   * True if the call opens a file in a synchronous mode such as `O_DSYNC`, so that writes don't
   * need a separate fsync.
   */
  readonly opensSynchronous: boolean;
  /**
   * Simulates a torn write by writing only half of the data. Only set for functions that take
   * several system calls.
   */
  readonly writeHalf?: () => void;
  /**
   * Registers a listener that runs after the call finishes but before the store sees the result.
   */
  readonly afterwards: (listener: () => void) => void;
};

/** Returns an error to inject into the operation, or undefined to let it run normally. */
export type Interceptor = (operation: FileOperation) => Error | undefined;

const namesOfEffect = {
  read: ["read", "readv", "readFile", "readdir", "opendir", "stat", "lstat"],
  write: ["write", "writev", "writeFile", "appendFile"],
  change: ["open", "mkdir", "rename", "link", "copyFile", "truncate", "ftruncate", "unlink", "rm"],
  sync: ["fsync", "fdatasync", "sync", "datasync"],
} as const;

/**
 * Node.js also uses `node:fs` to load modules. Don't inject faults into those reads, because the
 * store has no way to report them.
 */
const MODULE_FILE = /(\.[cm]?[jt]s|package\.json)$/;
const STDERR_FD = 2;

type Style = "synchronous" | "callback" | "promise";
type AnyFunction = (...args: unknown[]) => unknown;

/**
 * Guards against intercepting an operation twice, since some `node:fs` functions call others
 * internally.
 */
let isInside = false;

/** Runs `work` with interception disabled. */
export function unintercepted<Result>(work: () => Result): Result {
  const wasInside = isInside;
  isInside = true;
  try {
    return work();
  } finally {
    isInside = wasInside;
  }
}

/**
 * Installs the hooks. This must be called before importing the store's module, which might
 * otherwise capture references to the original functions.
 */
export async function interceptFileOperations(interceptor: Interceptor): Promise<void> {
  const handle = await fs.promises.open(process.execPath);
  const handleMethods: object = Object.getPrototypeOf(handle);
  await handle.close();

  for (const effect of ["read", "write", "change", "sync"] as const) {
    for (const name of namesOfEffect[effect]) {
      const intercept: Replacement["intercept"] = (args, afterwards) => {
        if (isIgnored(args[0])) return undefined;
        return interceptor(operationOf({ name, effect, afterwards }, args));
      };
      replace(fs, { key: `${name}Sync`, style: "synchronous", intercept });
      replace(fs, { key: name, style: "callback", intercept });
      replace(fs.promises, { key: name, style: "promise", intercept });
      replace(handleMethods, { key: name, style: "promise", intercept, isMethod: true });
    }
  }
  syncBuiltinESMExports();
}

type Replacement = {
  readonly key: string;
  readonly style: Style;
  readonly intercept: (
    args: readonly unknown[],
    afterwards: FileOperation["afterwards"],
  ) => Error | undefined;
  /** True for `FileHandle` methods, where the file is `this` rather than the first argument. */
  readonly isMethod?: boolean;
};

function replace(owner: object, { key, style, intercept, isMethod = false }: Replacement): void {
  const original: AnyFunction | undefined = Reflect.get(owner, key);
  if (original === undefined) return;
  // Use a proxy rather than a wrapper function to preserve the properties that `util.promisify`
  // relies on.
  const proxy = new Proxy(original, {
    apply(_, self: unknown, args: unknown[]) {
      if (isInside) return original.apply(self, args);
      return unintercepted(() => {
        const listeners: (() => void)[] = [];
        const error = intercept(isMethod ? [self, ...args] : args, (one) => listeners.push(one));
        if (error !== undefined) return fail(style, error, args);
        if (listeners.length === 0) return original.apply(self, args);
        const onEnd = () => listeners.forEach((listener) => unintercepted(listener));
        return callAndNotify(original.bind(self), args, { style, onEnd });
      });
    },
  });
  Reflect.set(owner, key, proxy);
}

function callAndNotify(
  call: AnyFunction,
  args: readonly unknown[],
  { style, onEnd }: { readonly style: Style; readonly onEnd: () => void },
): unknown {
  if (style === "promise") return Promise.resolve(call(...args)).finally(onEnd);
  if (style === "callback") {
    // Callback-style functions always take the callback as their last argument.
    const callback = args.at(-1) as AnyFunction;
    return call(...args.slice(0, -1), (...results: unknown[]) => {
      onEnd();
      callback(...results);
    });
  }
  try {
    return call(...args);
  } finally {
    onEnd();
  }
}

function fail(style: Style, error: Error, args: readonly unknown[]): Promise<never> | undefined {
  if (style === "synchronous") throw error;
  if (style === "promise") return Promise.reject(error);
  // Callback-style functions always take the callback as their last argument.
  process.nextTick(args.at(-1) as AnyFunction, error);
  return undefined;
}

function isIgnored(target: unknown): boolean {
  if (typeof target === "number") return target <= STDERR_FD;
  return (typeof target === "string" || target instanceof URL) && MODULE_FILE.test(String(target));
}

function operationOf(
  call: Pick<FileOperation, "name" | "effect" | "afterwards">,
  [file, second, options]: readonly unknown[],
): FileOperation {
  const { name } = call;
  const target = propertyOf(file, "fd") ?? file;
  const destination = ["rename", "link", "copyFile"].includes(name) ? second : undefined;
  const flushes = propertyOf(options, "flush") === true;
  const flag = name === "open" ? second : propertyOf(options, "flag");
  const operation = {
    ...call,
    target,
    destination,
    flushes,
    opensSynchronous: isSynchronous(flag),
  };
  if (name !== "writeFile" && name !== "appendFile") return operation;

  const isData = typeof second === "string" || second instanceof Uint8Array;
  const half = isData ? second.slice(0, second.length / 2) : "";
  // These casts are safe because the arguments are only forwarded to the same `fs` function, which
  // validates them.
  const path = target as fs.PathOrFileDescriptor;
  const flags = (typeof options === "function" ? undefined : options) as fs.WriteFileOptions;
  return { ...operation, writeHalf: () => fs[`${name}Sync`](path, half, flags) };
}

function isSynchronous(flag: unknown): boolean {
  if (typeof flag === "string") return flag.includes("s");
  return typeof flag === "number" && (flag & (fs.constants.O_SYNC | fs.constants.O_DSYNC)) !== 0;
}

function propertyOf(value: unknown, key: string): unknown {
  return typeof value === "object" && value !== null ? Reflect.get(value, key) : undefined;
}
