// `write` of an application's commands, and the outcome that a failed command reports. The outcome
// covers the whole command, and not only the step that has failed.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { noLeader, oneNode } from "@quorate/server/fixtures";
import { defineState, rejection, table } from "@quorate/state";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { afterAll, expect, test } from "vitest";
import { type CommandContext, UsageError } from "../../src/index.ts";
import { startService } from "../../src/service/start-service.ts";
import { reaching, type Run, run, runProgram } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

const sales = defineState({
  tables: { sold: table<number>("sold") },
  commands: {
    add({ sold }, item: string) {
      const count = (sold.get(item) ?? 0) + 1;
      sold.set(item, count);
      return count;
    },
    reject: (_tables, item: string) => rejection("SOLD_OUT", { item }),
  },
  queries: { get: ({ sold }, item: string) => sold.get(item) ?? 0 },
});

type Context = CommandContext<{ sales: typeof sales }>;

const shop = { name: "shop", version: "1.0.0", state: { sales } };
const service = await startShop();
afterAll(() => service.close());

async function startShop() {
  const started = await startService(shop, {
    access: "open",
    cluster: "test",
    id: "n1",
    members: { n1: { http: "http://n1.test" } },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("n1"),
    http: { hosts: ["n1.test"] },
  });
  await started.node.ready();
  return started;
}

const WARNING = "An earlier step of this command may have taken effect.";

const add = (cli: Context, item: string) => cli.write((call) => call.sales.add(item));
const reject = (cli: Context) => cli.write((call) => call.sales.reject("tea"));
const errorOf = ({ stdout }: Run) => JSON.parse(stdout).error;

type RunOptions = {
  /** Gives the command the option `--idempotency-key`. */
  readonly hasKeyOption?: boolean;
  readonly flags?: readonly string[];
  /** The node executes the calls with this item, but their responses are lost. */
  readonly lostItem?: string;
  /** The calls with this item arrive 100 turns of the event loop late. */
  readonly slowItem?: string;
  /** Returns the node that receives the next request. */
  readonly nodeOf?: () => typeof service;
};

/** Runs `action` as a command of the shop. */
function runAction(action: (cli: Context) => Promise<unknown>, options: RunOptions = {}) {
  const { hasKeyOption = false, flags = [], lostItem, slowItem, nodeOf = () => service } = options;
  const commands = (cli: Context): void => {
    const command = cli.program.command("act").action(async () => void (await action(cli)));
    if (hasKeyOption) cli.addIdempotencyKey(command);
  };
  const handle = async (request: Request): Promise<Response> => {
    const body = await request.clone().text();
    const turns = slowItem !== undefined && body.includes(slowItem) ? 100 : 0;
    for (let turn = 0; turn < turns; turn += 1) await new Promise(setImmediate);
    const response = await nodeOf().handle(request);
    const isLost = lostItem !== undefined && body.includes(lostItem);
    return isLost ? new Response("<html>") : response;
  };
  const argv = ["act", "--endpoints", "n1.test", "-o", "json", ...flags];
  return runProgram({ ...shop, commands }, argv, reaching({ "n1.test": { handle } }));
}

test("a retried command with the same key takes effect once, and gets the first result", async () => {
  const action = async (cli: Context) => cli.print(await add(cli, "retried"), "");
  const options = { hasKeyOption: true, flags: ["--idempotency-key", "k1"] };
  const first = JSON.parse((await runAction(action, options)).stdout);
  const second = JSON.parse((await runAction(action, options)).stdout);
  expect(first).toMatchObject({ result: 1, replayed: false, idempotencyKey: "k1" });
  expect(second).toMatchObject({ result: 1, replayed: true, idempotencyKey: "k1" });
});

test("each write of a command without --idempotency-key takes effect", async () => {
  await runAction((cli) => Promise.all([add(cli, "twice"), add(cli, "twice")]));
  expect(await service.node.read.sales.get("twice")).toBe(2);
});

test.each([
  { item: "given key", flags: ["--idempotency-key", "k2"] },
  { item: "random key", flags: [] },
])("a command with --idempotency-key cannot write twice: $item", async ({ item, flags }) => {
  const action = (cli: Context) => add(cli, item).then(() => add(cli, item));
  const ended = await runAction(action, { hasKeyOption: true, flags });
  expect(errorOf(ended)).toMatchObject({ code: "QUORATE_ARGUMENT_INVALID", outcome: "unknown" });
  expect(await service.node.read.sales.get(item)).toBe(1);
});

const addInStep = (cli: Context, item: string, step: string) =>
  cli.write((call) => call.sales.add(item), { step });

test("the key in the hint retries every step of a command exactly once", async () => {
  const action = async (cli: Context) => {
    await add(cli, "in steps");
    await addInStep(cli, "in steps", "second");
    await addInStep(cli, "last step", "third");
  };
  const failed = await runAction(action, { hasKeyOption: true, lostItem: "last step" });
  const flags = ["--idempotency-key", errorOf(failed).details.idempotencyKey];
  expect(await runAction(action, { hasKeyOption: true, flags })).toMatchObject({ exitCode: 0 });
  expect(await service.node.read.sales.get("in steps")).toBe(2);
  expect(await service.node.read.sales.get("last step")).toBe(1);
});

test("later writes reuse the first one's route to the leader", async () => {
  const asked: string[] = [];
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    asked.push(new URL(url).host);
    if (url.startsWith("http://n1.test")) return service.handle(new Request(url, init));
    throw Object.assign(new TypeError("fetch failed"), { code: "ECONNREFUSED" });
  };
  const commands = (cli: Context): void => {
    cli.program.command("act").action(async () => {
      await add(cli, "tea");
      asked.length = 0;
      await add(cli, "tea");
    });
  };
  await runProgram({ ...shop, commands }, ["act", "--endpoints", "down.test,n1.test"], { fetch });
  expect(asked).toEqual(["n1.test"]);
});

test("a command with --idempotency-key cannot repeat a step", async () => {
  const step = (cli: Context) => addInStep(cli, "repeated", "same");
  const ended = await runAction((cli) => step(cli).then(() => step(cli)), { hasKeyOption: true });
  expect(errorOf(ended)).toMatchObject({ code: "QUORATE_ARGUMENT_INVALID" });
});

test.each<[string, Parameters<Context["write"]>[0]]>([
  [
    "two calls",
    (call) => {
      call.sales.add("misused");
      return call.sales.add("misused");
    },
  ],
  // @ts-expect-error The function must return a call.
  ["a promise", (call) => Promise.resolve(call.sales.add("misused"))],
  // @ts-expect-error `write` sets the options.
  ["a key of its own", (call) => call.sales.add("misused", { idempotencyKey: "mine" })],
])("write rejects a function with %s, and sends nothing", async (_mistake, makeCall) => {
  const ended = await runAction((cli) => cli.write(makeCall));
  expect(errorOf(ended)).toMatchObject({ code: "QUORATE_ARGUMENT_INVALID", outcome: "none" });
  expect(await service.node.read.sales.get("misused")).toBe(0);
});

test("rejections alone have the outcome none", async () => {
  const ended = await runAction((cli) => reject(cli).catch(() => reject(cli)));
  expect(ended.exitCode).toBe(1);
  expect(errorOf(ended)).toMatchObject({
    outcome: "none",
    details: { item: "tea" },
  });
});

test.each<[string, (cli: Context) => Promise<unknown>]>([
  ["a write", (cli) => add(cli, "tea").then(() => reject(cli))],
  ["a caught unknown outcome", (cli) => add(cli, "lost item").catch(() => reject(cli))],
  ["the start of a concurrent write", (cli) => Promise.all([reject(cli), add(cli, "tea")])],
])("a rejection after %s ends with 4", async (_step, action) => {
  const ended = await runAction(action, { lostItem: "lost item" });
  expect(ended.exitCode).toBe(4);
  expect(errorOf(ended)).toMatchObject({ code: "SOLD_OUT", outcome: "unknown" });
  expect(ended.stderr).toContain(WARNING);
  expect(ended.stderr).not.toMatch(/nothing was changed/i);
});

test.each([noLeader, new UsageError("too late", "Check first."), new TypeError("a defect")])(
  "$name after a write ends with 4, and is not retryable",
  async (thrown) => {
    const ended = await runAction((cli) => add(cli, "tea").then(() => Promise.reject(thrown)));
    expect(ended).toMatchObject({ exitCode: 4, stderr: expect.stringContaining(WARNING) });
    expect(ended.stdout).not.toContain('"retryable":true');
  },
);

test("an unknown outcome of the only write has no warning about earlier steps", async () => {
  const ended = await runAction((cli) => add(cli, "lost item"), { lostItem: "lost item" });
  expect(ended.exitCode).toBe(4);
  expect(ended.stderr).not.toContain(WARNING);
});

test.each(["members add n4 --wait", "members replace n2 n4"])(
  "%s ends with 4 if the leader is lost after the addition",
  async (line) => {
    const { service: node, nodes } = oneNode();
    const fetch = async (url: string, init: RequestInit): Promise<Response> => {
      const response = await node.handle(new Request(url, init));
      if (init.method === "POST") node.failure = noLeader;
      return response;
    };
    const argv = `${line} --peer h:1 --http h:2 --timeout-ms 300 -o json`.split(" ");
    const ended = await inVirtualTime(() => run(argv, nodes, { fetch }));
    expect(errorOf(ended)).toMatchObject({ outcome: "unknown", retryable: false });
    expect(ended.exitCode).toBe(4);
  },
);

test("token create ends with 4 if it has added the hash, but cannot save the token", async () => {
  const directory = temporaryDirectory();
  const config = join(directory, "config.json");
  writeFileSync(config, "{}");
  const files = ["--config", config, "--save", join(directory, "missing", "token")];
  const ended = await run(["token", "create", "a", "--role", "read", ...files], {});
  expect(ended).toMatchObject({ exitCode: 4, stderr: expect.stringContaining(WARNING) });
});

test("a write that would begin after the command has failed is rejected", async () => {
  const reported = Promise.withResolvers<void>();
  let late: Promise<unknown> | undefined;
  const ended = await runAction((cli) => {
    late = reported.promise.then(() => add(cli, "late"));
    return Promise.all([late, reject(cli)]);
  });
  expect(errorOf(ended)).toMatchObject({ code: "SOLD_OUT", outcome: "none" });
  reported.resolve();
  await expect(late).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
  expect(await service.node.read.sales.get("late")).toBe(0);
});

test("a command waits for a write that its action has not awaited", async () => {
  const ended = await runAction(async (cli) => void add(cli, "slow"), { slowItem: "slow" });
  expect(ended.exitCode).toBe(0);
  expect(await service.node.read.sales.get("slow")).toBe(1);
});

test.each([
  ["is rejected", reject, 1, { code: "SOLD_OUT", outcome: "none" }],
  ["gets no response", (cli: Context) => add(cli, "lost item"), 4, { outcome: "unknown" }],
])("a command fails if a write that was not awaited %s", async (_kind, write, exitCode, error) => {
  const ended = await runAction(async (cli) => void write(cli), { lostItem: "lost item" });
  expect(ended.exitCode).toBe(exitCode);
  expect(errorOf(ended)).toMatchObject(error);
});

test("a command succeeds if its action has caught the failure of a write", async () => {
  const ended = await runAction((cli) => reject(cli).catch(() => {}));
  expect(ended.exitCode).toBe(0);
});

test("concurrent writes that all fail without an effect have the outcome none", async () => {
  const ended = await runAction(
    (cli) => Promise.all([reject(cli), cli.write((call) => call.sales.reject("slow item"))]),
    { slowItem: "slow item" },
  );
  expect(errorOf(ended)).toMatchObject({ code: "SOLD_OUT", outcome: "none" });
  expect(ended.exitCode).toBe(1);
});

test.each([{ details: null }, { details: "a text" }, { hint: 7 }, { details: { id: 1n } }])(
  "the error of another library with %o after a write ends with 4",
  async (fields) => {
    const thrown = Object.assign(new Error("duplicate key"), { code: "23505", ...fields });
    const ended = await runAction((cli) => add(cli, "tea").then(() => Promise.reject(thrown)));
    expect(errorOf(ended)).toMatchObject({ code: "23505", outcome: "unknown" });
    expect(ended.exitCode).toBe(4);
  },
);

test("an input that cannot be encoded has the outcome none", async () => {
  const ended = await runAction((cli) => add(cli, (() => {}) as never));
  expect(errorOf(ended)).toMatchObject({ outcome: "none" });
});

test("a write does not reach another cluster than the earlier query of its command", async () => {
  await using other = await startShop();
  let target = service;
  const ended = await runAction(
    async (cli) => {
      await using client = cli.connect();
      await client.read.sales.get("moved");
      target = other;
      await add(cli, "moved");
    },
    { nodeOf: () => target },
  );
  expect(await other.node.read.sales.get("moved")).toBe(0);
  expect(errorOf(ended)).toMatchObject({ code: "QUORATE_CLUSTER_CHANGED", outcome: "none" });
  expect(ended.exitCode).toBe(5);
});
