// The steps of the guides that depend on cluster ids, lists and addresses, over TCP and NATS.

import { cpSync, readFileSync, rmSync } from "node:fs";
import { byDepth } from "@quorate/repo/depth";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { describe, expect, onTestFailed, onTestFinished, test, vi } from "vitest";
import { Site, until } from "../../src/service/site.ts";

const timeout = 120_000;
const three = ["n1", "n2", "n3"];
const transports = byDepth({ normal: ["tcp"], deep: ["tcp", "nats"] });
const passed = "2000-01-01T00:00Z";

const backupGuide = new URL("../../../../docs/operate/backup.md", import.meta.url);
/** The steps that both the backup guide and the output of `restore` must list. */
const restoreSteps = [
  "move their data directories away",
  "longest time to live",
  "Start all nodes",
  "members add ID",
];

/** A site whose nodes all start from one file, which each start writes anew. */
class Operator {
  readonly site: Site;
  /** The ids whose ports the nodes that have moved use. */
  readonly movedTo: Record<string, string> = {};
  readonly #transport: object;

  constructor(site: Site, transport: object) {
    this.site = site;
    this.#transport = transport;
  }

  static async create(type: string): Promise<Operator> {
    const broker = type === "nats" ? await NatsServer.start() : undefined;
    onTestFinished(() => broker?.close());
    const site = await Site.create();
    onTestFailed(() => console.error(Object.values(site.logs).map((log) => log.slice(-2500))));
    return new Operator(site, { type, ...(broker && { servers: [broker.url] }) });
  }

  addressOf(id: string): { readonly peer: string; readonly http: string } {
    const { peer, http } = this.site.addressOf(this.movedTo[id] ?? id);
    return { peer, http: http.replace("https://", "") };
  }

  async start(ids: readonly string[], listed = ids, more: object = {}): Promise<void> {
    const members = Object.fromEntries(listed.map((id) => [id, this.addressOf(id)]));
    const config = { cluster: "shop", data: this.site.path("~/data/{id}"), members };
    this.site.configure("~/cluster.json", { ...config, transport: this.#transport, ...more });
    await this.site.start(ids, "~/cluster.json");
  }

  /** Bootstraps a cluster, and sets its counter. */
  async form(ids: readonly string[], hits: number, more: object = {}): Promise<void> {
    await this.start(ids, ids, more);
    await this.run(ids, `counter add hits ${hits}`);
    await this.run(ids, "members wait");
  }

  run(ids: readonly string[], line: string, expected?: RegExp): Promise<string> {
    const endpoints = ids.map((id) => this.addressOf(id).http).join();
    return this.site.quorate(`${line} --endpoints ${endpoints}`, expected);
  }

  flagsOf(id: string): string {
    const { peer, http } = this.addressOf(id);
    return `--peer ${peer} --http ${http}`;
  }

  /** Waits until the log of a node contains the text. */
  logs(id: string, text: string): Promise<void> {
    // The log is JSON, so any quotes in the text are escaped.
    const escaped = JSON.stringify(text).slice(1, -1);
    return until(() => this.site.logs[id]?.includes(escaped) === true);
  }

  /** Waits until the output of a command contains the text. */
  async prints(ids: readonly string[], line: string, text: string): Promise<void> {
    const check = async () => expect(await this.run(ids, line, /./)).toContain(text);
    await vi.waitFor(check, { timeout: 60_000, interval: 50 });
  }

  wipe(id: string): void {
    rmSync(this.site.path(`~/data/${id}`), { recursive: true });
  }
}

describe.each(transports)("over %s", { timeout }, (transport) => {
  test("a node on the volume of another cluster of the same name stops, and rejoins with an empty disk", async () => {
    const operator = await Operator.create(transport);
    const { site } = operator;
    await operator.form(three, 1, { data: site.path("~/staging/{id}") });
    await site.stop(three);
    await operator.form(three, 7);
    await site.stop(["n3"]);
    operator.wipe("n3");
    const withoutLock = { recursive: true, filter: (file: string) => !/lock/.test(file) };
    cpSync(site.path("~/staging/n3"), site.path("~/data/n3"), withoutLock);

    await operator.start(["n3"], three);
    await operator.logs("n3", 'the data on node "n3" belongs to cluster');
    await operator.logs("n1", '"n3" has data from cluster');

    await site.stop(["n3"]);
    operator.wipe("n3");
    await operator.start(["n3"], three);
    await operator.prints(["n3"], "counter get hits --consistency stale", "7");
    expect(await operator.run(["n3"], "counter get hits")).toBe("7\n");
  });

  test("one node moves, then all restart with new addresses", async () => {
    const operator = await Operator.create(transport);
    await operator.form(three, 7);
    await operator.site.stop(["n1"]);
    operator.movedTo["n1"] = "n4";
    await operator.start(["n1"], three);
    await operator.prints(["n2"], "members list", operator.addressOf("n1").http);

    await operator.site.stop(three);
    Object.assign(operator.movedTo, { n1: "n5", n2: "n6", n3: "n7" });
    await operator.start(three);
    for (const id of three) {
      await operator.prints(three, "members list", operator.addressOf(id).http);
    }
    expect(await operator.run(["n3"], "counter get hits")).toBe("7\n");
  });

  test("nodes that were away learn of their removal, or of the new members", async () => {
    const operator = await Operator.create(transport);
    const { site } = operator;
    await operator.form(three, 7);
    await site.stop(three);
    await operator.start(["n1", "n2"], three, { bootstrapUntil: passed });
    await operator.start(["n4", "n5"], ["n1", "n4", "n5"], { bootstrapUntil: passed });
    await operator.run(["n1"], `members add n4 ${operator.flagsOf("n4")} --learner --wait`);
    await operator.run(["n1"], `members add n5 ${operator.flagsOf("n5")} --learner --wait`);
    // The others have stored that n3 may bootstrap a cluster with its old list.
    await operator.prints(["n1"], "members change --promote n4,n5 --remove n1,n2", "listsTooFew");
    await operator.start(["n3"], three, { bootstrapUntil: passed });
    await operator.run(["n1"], "members wait n3");
    await site.stop(["n3"]);
    await operator.prints(["n1"], "members change --promote n4,n5", "5 voters");
    await site.stop(["n2"]);
    await operator.prints(["n4"], "members change --remove n1,n2", "3 voters");
    await site.stop(["n1"]);
    await operator.run(["n4", "n5"], "counter add hits 10");

    await operator.start(["n3"], three, { bootstrapUntil: passed });
    await operator.prints(["n3"], "counter get hits --consistency stale", "17");
    await operator.start(["n2"], three, { bootstrapUntil: passed });
    await operator.logs("n2", '"n2" was removed from the cluster');
    expect(await operator.run(["n3"], "members list")).toContain("3 voters");
  });

  test("a cluster is restored under its name while an old member still runs", async () => {
    const operator = await Operator.create(transport);
    const { site } = operator;
    await operator.form(three, 7);
    await operator.run(three, "snapshot save ~/backup");
    await operator.run(three, "counter add hits 100");
    await site.stop(["n1", "n2"]);
    // The procedure stops all nodes, but this test leaves n3 running. Until n3 steps down, it could
    // copy the old log to the empty n2. That majority would stop n1, as the guide describes.
    const logOffset = site.logs["n3"]?.length;
    await until(() => site.logs["n3"]?.includes("started a pre-vote", logOffset) === true);
    for (const id of ["n1", "n2"]) operator.wipe(id);
    const printed = await site.quorate("snapshot restore ~/backup --data ~/data/n1 --id n1");
    const guide = readFileSync(backupGuide, "utf8");
    expect(restoreSteps.filter((step) => !guide.includes(step))).toEqual([]);
    expect(restoreSteps.filter((step) => !printed.includes(step))).toEqual([]);

    await operator.start(["n1", "n2"], three);
    await operator.logs("n2", " members add n2");
    await operator.run(["n1"], `members add n2 ${operator.flagsOf("n2")} --wait`);
    await operator.logs("n3", 'the data on node "n3" belongs to cluster');
    expect(await operator.run(["n2"], "counter get hits")).toBe("7\n");
  });
});

test("a cluster grows from one node to five if the first lists the others", {
  timeout,
}, async () => {
  const operator = await Operator.create("tcp");
  const add = (id: string, expected?: RegExp) =>
    operator.run(["n1"], `members add ${id} ${operator.flagsOf(id)} --wait`, expected);
  await operator.form(["n1"], 7);
  await operator.start(["n2", "n3"], three);
  expect(await add("n2", /QUORATE_CHANGE_REJECTED\/listsTooFew/)).toContain(
    "Restart n1 one at a time",
  );
  await operator.prints(["n1"], "doctor", 'Hint: restart node "n1" with a list');
  await operator.prints(["n1"], "members promote n2", "QUORATE_CHANGE_REJECTED/listsTooFew");
  const replace = `members replace n1 n2 ${operator.flagsOf("n2")}`;
  await operator.prints(["n1"], replace, "rerun this command to finish the replacement");

  await operator.site.stop(["n1"]);
  await operator.start(["n1"], three);
  await operator.run(["n1"], "members wait n2");
  await add("n3");
  await operator.start(["n4", "n5"], [...three, "n4", "n5"]);
  await add("n4");
  expect(await add("n5")).toContain("5 voters");
});

test("all nodes are replaced in turn if they list the old and the new ones", {
  timeout,
}, async () => {
  const operator = await Operator.create("tcp");
  const successors = { n1: "n4", n2: "n5", n3: "n6" };
  const all = [...three, ...Object.values(successors)];
  await operator.form(three, 7);
  for (const id of three) {
    await operator.site.stop([id]);
    await operator.start([id], all);
    await operator.run(three, `members wait ${id}`);
  }
  for (const [old, id] of Object.entries(successors)) {
    await operator.start([id], all);
    await operator.run(all, `members replace ${old} ${id} ${operator.flagsOf(id)}`);
    await operator.site.stop([old]);
  }
  expect(await operator.run(all, "counter get hits")).toBe("7\n");
});

test("empty nodes bootstrap no cluster after bootstrapUntil, and print the line to set", {
  timeout,
}, async () => {
  const operator = await Operator.create("tcp");
  await operator.start(three, three, { bootstrapUntil: passed });
  for (const id of three) await operator.logs(id, "check the volumes first");
  const cause = /Cause \(on \w+\): .*`bootstrapUntil` time has passed.*"bootstrapUntil": "([^"]+)"/;
  // A node reports the cause a moment after it has logged it.
  const readHint = async () => {
    const diagnosis = await operator.run(three, "doctor", /./);
    expect(diagnosis).toMatch(cause);
    return cause.exec(diagnosis)?.[1];
  };
  const bootstrapUntil = await vi.waitFor(readHint, { timeout: 60_000, interval: 50 });
  const check = "config check ~/cluster.json";
  expect(await operator.site.quorate(check)).toContain("has passed: empty nodes won't bootstrap");
  expect(await operator.site.quorate(`${check} --bootstrap-until ${bootstrapUntil}`)).toContain(
    "is active",
  );

  await operator.site.stop(three);
  await operator.form(three, 7, { bootstrapUntil });
});
