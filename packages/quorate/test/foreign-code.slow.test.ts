// Frameworks, loggers and test runners inspect every object that Quorate returns. Such an
// inspection must not throw, send a call, or print a secret.

import { randomBytes } from "node:crypto";
import { inspect } from "node:util";
import { jsonCodec } from "@quorate/codec-json";
import { systemClock } from "@quorate/contracts";
import { faultyNetwork, memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { tcp } from "@quorate/transport-tcp";
import { expect, onTestFinished, test, vi } from "vitest";
import { once } from "../src/croner.ts";
import {
  connect,
  defineState,
  healthOf,
  localState,
  locks,
  start,
  type State,
} from "../src/index.ts";
import { oncePer } from "../src/interval.ts";
import { coordinator } from "../src/node-cron.ts";
import { serve } from "../src/server.ts";

const secret = randomBytes(32).toString("hex");
const state = { locks: locks.state };
const nestHooks = [
  "onModuleInit",
  "onApplicationBootstrap",
  "onModuleDestroy",
  "beforeApplicationShutdown",
  "onApplicationShutdown",
];

const habits: Readonly<Record<string, (subject: object) => unknown>> = {
  "a promise resolves with it": async (subject) =>
    expect(await Promise.resolve(subject)).toBe(subject),
  "a logger prints it": (subject) => {
    const printed = [JSON.stringify(subject), inspect(subject, { depth: null, getters: true })];
    expect(printed.join("".concat(subject as never))).not.toContain(secret);
  },
  "a test runner compares it": (subject) => {
    expect({ subject }).toEqual({ subject });
    expect(() => expect({ subject }).toEqual({ subject: 1 })).toThrow(/to deeply equal/);
  },
  "NestJS looks for hooks": (subject) => {
    for (const hook of nestHooks) expect(Reflect.get(subject, hook)).toBeUndefined();
  },
  "Vue and React look for markers": (subject) => {
    for (const marker of ["__v_raw", "$$typeof", "__esModule"]) {
      expect(Reflect.get(subject, marker)).toBeUndefined();
    }
  },
  "Vue wraps it in a proxy, which has no private fields": (subject) => {
    const classes = [...wrappedByVue(subject)].map(({ constructor }) => constructor);
    const broken = classes.filter((each) => String(each).includes("this.#"));
    expect(broken.map(({ name }) => name)).toEqual([]);
  },
};

/** Returns the objects that `reactive` wraps: the value, and its members when they are read. */
function wrappedByVue(value: unknown, found = new Set<object>()): Set<object> {
  const tag = Object.prototype.toString.call(value);
  const isWrapped = /^\[object (Object|Array|Map|Set)\]$/.test(tag) && Object.isExtensible(value);
  if (!isWrapped || found.has(Object(value))) return found;
  found.add(Object(value));
  for (const member of membersOf(Object(value))) wrappedByVue(member, found);
  return found;
}

function membersOf(owner: object): object[] {
  const isCollection = owner instanceof Map || owner instanceof Set;
  const members: unknown[] = isCollection ? [...owner.values()] : Object.values(owner);
  return members.filter((member) => typeof member === "object" && member !== null);
}

async function expectToSurvive(subjects: readonly object[]): Promise<void> {
  for (const [name, habit] of Object.entries(habits)) {
    for (const [position, subject] of subjects.entries()) {
      const trial = Promise.resolve().then(() => habit(subject));
      const failure = await trial.then(() => undefined, String);
      expect.soft(failure, `${name}: subject ${position}`).toBeUndefined();
    }
  }
}

test("a client survives foreign code, and sends no call", async () => {
  const fetch = vi.fn<() => Promise<never>>();
  await using client = connect<State>({ endpoints: ["http://127.0.0.1:1"], fetch, token: secret });
  const groups = [client.call, client.read, client.watch, client.changes];
  await expectToSurvive([client, ...groups, ...groups.map((group) => group["shop"] ?? {})]);
  expect(fetch).not.toHaveBeenCalled();
});

test.each<[string, () => object]>([
  ["on files", () => ({ data: temporaryDirectory() })],
  ["in a worker thread", () => ({ data: temporaryDirectory(), worker: true })],
])("a node %s, its parts and its service survive foreign code", async (_name, optionsOf) => {
  const [port] = await findFreePorts(1);
  const place = { peers: [`127.0.0.1:${port}`], voters: 1, secret, ...optionsOf() };
  await using node = await start({ state, closeTimeoutMs: 0, ...place });
  await node.ready();
  await using service = await serve(node, { access: "open" });
  const { raft, monitor } = node;
  const streams = [node.watch.locks.get("x"), raft.status(), raft.events()];
  const parts = [node, raft, monitor].flatMap(membersOf);
  await expectToSurvive([node, ...parts, ...streams, healthOf(node), service]);
});

test("locks, their results and the guards of jobs survive foreign code", async () => {
  await using node = await start({ state, data: temporaryDirectory() });
  const api = locks(node);
  const lock = await api.acquire("x");
  const work = vi.fn<(run: object) => void>();
  await api.runOnce("job", { dueAt: 1 }, work);
  await lock.release();
  const guards = [
    coordinator(api),
    once(api, work),
    oncePer(api, { name: "a", everyMs: 100 }, work),
  ];
  const results = [lock, lock.signal, lock.signal.reason, api.lead("y"), await api.listJobs()];
  await expectToSurvive([api, locks.state, ...results, ...work.mock.calls.flat(), ...guards]);
});

test("foreign code does not run a command with the name inspect", async () => {
  const command = vi.fn<() => void>();
  const cars = defineState({ tables: {}, commands: { inspect: command, wash() {} } });
  await using node = await start({ state: { cars }, data: ":memory:" });
  await expectToSurvive([node.call.cars]);
  await node.call.cars.wash();
  expect(command).not.toHaveBeenCalled();
});

test("adapters and a local state survive foreign code", async () => {
  const codec = jsonCodec();
  const network = memoryNetwork();
  const stores = [files(temporaryDirectory()), sqlite(temporaryDirectory())];
  const transports = [
    tcp({ codec, secret })("127.0.0.1:1"),
    nats({ servers: ["nats://127.0.0.1:1"], codec }),
    faultyNetwork({ clock: systemClock }).wrap(network.transport("a")),
  ];
  onTestFinished(async () => void (await Promise.all(transports.map((each) => each.close()))));
  const inMemory = [network, network.transport("b"), memoryLogStorage(), localState(state)];
  await expectToSurvive([codec, ...stores, ...transports, ...inMemory]);
});
