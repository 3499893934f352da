// Intercepts the calls of `node:fs` in a child process, in all three styles: synchronous, with a
// callback and with a promise. Native code and worker threads reach their files unseen.

import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";

/** A call of `node:fs` that is about to run. */
export type FileOperation = {
  /** The name of the function, without the suffix `Sync`. */
  readonly name: string;
  /** `change` is any change but a write of data, such as a rename. */
  readonly effect: "read" | "write" | "change" | "sync";
  /** A path or a file descriptor. */
  readonly target: unknown;
  /** The new path of a rename, a link or a copy. */
  readonly destination: unknown;
  /** True if the call syncs by itself, as with the option `flush`. */
  readonly flushes: boolean;
  /** True if the call opens a file whose writes need no separate sync, as with `O_DSYNC`. */
  readonly opensSynchronous: boolean;
  /** Writes half of the data. Present for the functions that need several system calls. */
  readonly writeHalf?: () => void;
  /** Adds a function that runs when the call has ended, before the store receives its result. */
  readonly afterwards: (listener: () => void) => void;
};

/** Returns an error to make the operation fail with it, or undefined to let the operation run. */
export type Interceptor = (operation: FileOperation) => Error | undefined;

const namesOfEffect = {
  read: ["read", "readv", "readFile", "readdir", "opendir", "stat", "lstat"],
  write: ["write", "writev", "writeFile", "appendFile"],
  change: ["open", "mkdir", "rename", "link", "copyFile", "truncate", "ftruncate", "unlink", "rm"],
  sync: ["fsync", "fdatasync", "sync", "datasync"],
} as const;

/** Node also loads modules through `node:fs`, and a store cannot report a failure of that. */
const MODULE_FILE = /(\.[cm]?[jt]s|package\.json)$/;
const STDERR_FD = 2;

type Style = "synchronous" | "callback" | "promise";
type AnyFunction = (...args: unknown[]) => unknown;

/** True during an intercepted call, because some functions of `node:fs` call others. */
let isInside = false;

/** Runs `work` without passing its file operations to the interceptor. */
export function unintercepted<Result>(work: () => Result): Result {
  const wasInside = isInside;
  isInside = true;
  try {
    return work();
  } finally {
    isInside = wasInside;
  }
}

/** Call this before the store's module is imported, which may keep references to the functions. */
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
  /** True if the file is `this` instead of the first argument. */
  readonly isMethod?: boolean;
};

function replace(owner: object, { key, style, intercept, isMethod = false }: Replacement): void {
  const original: AnyFunction | undefined = Reflect.get(owner, key);
  if (original === undefined) return;
  // Unlike a new function, a proxy keeps the properties that `util.promisify` reads.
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
    // In this style, the last argument is the callback.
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
  // In this style, the last argument is the callback.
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
  // The store has passed these values to the same function, which would have checked them.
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
