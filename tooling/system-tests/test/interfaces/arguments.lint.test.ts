// Callers without a type checker. Calls every function, class and static method that a published
// package exports with wrong arguments. Each must reject some of them, and only with an error that
// has a code and the outcome "none".
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import { expectNone } from "@quorate/repo/check";
import { beforeAll, expect, test } from "vitest";
import { entryPoints } from "./entry-points.ts";

/** Entry points and exports that are not called. */
const exceptions: readonly { readonly reason: string; readonly names: readonly string[] }[] = [
  {
    reason: "They run for each message, and validate only what arrives from the network.",
    names: ["client/protocol", "state/protocol", "contracts/adapter-kit visitFields"],
  },
  {
    reason:
      "It throws the errors of better-sqlite3, which have no code. Its own tests compare them.",
    names: ["better-sqlite3"],
  },
  { reason: "It is the class of another library.", names: ["server/http Hono"] },
  {
    reason: "They start or end a process, so a test cannot call them.",
    names: [
      "counter/main main",
      "transport-nats/test-server NatsServer",
      "transport-nats/test-server NatsServer.start",
    ],
  },
  {
    reason:
      "They create the error for another failure. An error about their arguments would hide that failure.",
    names: [
      "cli UsageError",
      "contracts QuorateError",
      "core InvariantViolation",
      "core RaftOptionsError",
      "linearizability HistoryError",
      "server/http requestError",
      "simulator SimulationFailure",
      ...`alreadyInitialised asStorageFailure creationFailed dataLocked decodeFailed formatUnsupported logCorrupt alreadyStarted
        invalidOption outOfRange queueFull snapshotCorrupt storageFailed storeClosed writeRejected writeTooLarge`
        .split(/\s+/)
        .map((name) => `contracts/adapter-kit ${name}`),
    ],
  },
];

/**
 * They inspect any value, such as a caught error, so they must never throw. The two schemas of the
 * archive return their mismatch.
 */
const acceptingAnything = [
  "contracts codeOf",
  "contracts fullCodeOf",
  "contracts reasonOf",
  "contracts isQuorateError",
  "raft isQuorateError",
  "contracts rootCauseOf",
  "contracts messageOf",
  "contracts/adapter-kit archiveFolder",
  "contracts/adapter-kit archiveKey",
  "contracts/adapter-kit keepsNoBytes",
  "server/http isRequestError",
  "state isRejection",
  "state isSameData",
  "state rejectionOf",
];

const values = [undefined, null, 5, "text", true, {}, [], () => {}];
const argumentLists = values.flatMap((first) => values.map((others) => [first, others, others]));

type Export = {
  readonly entry: string;
  readonly name: string;
  readonly arity: number;
  readonly value: unknown;
  call(list: unknown[]): unknown;
};

// Only Quorate's own typed code calls the exports of an entry point named `internal`.
const forUsers = entryPoints().filter(({ entry }) => !entry.endsWith("/internal"));
const exported = (await Promise.all(forUsers.map(exportsOf))).flat();
// The packages `quorate` and `sqlite` export functions of the others again. They are called under
// their first name.
const isOfOther = ({ entry }: Export) => !/^(quorate|sqlite)\b/.test(entry);
const ofOthers = new Set(exported.filter(isOfOther).map(({ value }) => value));
const all = exported.filter((each) => isOfOther(each) || !ofOthers.has(each.value));
const excepted = exceptions.flatMap(({ names }) => names);

// Some functions take "text" for a path.
beforeAll(() => {
  const [before, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), "quorate-arguments-"))];
  process.chdir(folder);
  return () => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  };
});

test.each(all.filter(({ entry, name }) => !excepted.includes(entry) && !excepted.includes(name)))(
  "$name rejects wrong arguments with a coded error",
  async (each) => {
    const rejections = await rejectionsOf(each);
    const uncoded = rejections.filter(({ error }) => !isCoded(error));
    expectNone(
      uncoded
        .slice(0, 1)
        .map(({ list, error }) => `${each.name} of ${inspect(list)}: ${String(error)}`),
    );
    const mustAcceptAll = acceptingAnything.includes(each.name);
    // A function without required parameters may ignore its arguments.
    if (each.arity === 0 && !mustAcceptAll) return;
    expect(rejections.length === 0, "it accepts all arguments").toBe(mustAcceptAll);
  },
);

test("every exception names an entry point or an export", () => {
  const known = all.flatMap(({ entry, name }) => [entry, name]);
  expectNone([...excepted, ...acceptingAnything].filter((name) => !known.includes(name)));
});

async function exportsOf({
  entry,
  file,
}: {
  readonly entry: string;
  readonly file: string;
}): Promise<Export[]> {
  const functionsOf = (owner: object, prefix: string): Export[] =>
    Object.getOwnPropertyNames(owner).flatMap((key) => {
      const value: unknown = Reflect.get(owner, key);
      if (typeof value !== "function") return [];
      const isClass = String(value).startsWith("class");
      const name = `${prefix}${key}`;
      const call = (list: unknown[]): unknown =>
        isClass ? Reflect.construct(value, list) : Reflect.apply(value, owner, list);
      return [
        { entry, name, arity: value.length, value, call },
        ...(isClass ? functionsOf(value, `${name}.`) : []),
      ];
    });
  const module: object = await import(file);
  return functionsOf(module, `${entry} `);
}

async function rejectionsOf(
  each: Export,
): Promise<readonly { readonly list: unknown[]; readonly error: unknown }[]> {
  const rejections = [];
  for (const list of argumentLists) {
    try {
      const result = await each.call(list);
      // For these, `{}` is correct and starts a node. The next start would wait for its directory.
      if (each.name === "sqlite openDatabase" || each.name === "counter startService") {
        await (result as AsyncDisposable)[Symbol.asyncDispose]();
      }
    } catch (error) {
      rejections.push({ list, error });
    }
  }
  return rejections;
}

function isCoded(error: unknown): boolean {
  return (
    error instanceof Error && "code" in error && "outcome" in error && error.outcome === "none"
  );
}
