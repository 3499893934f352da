// Applications of three real processes: map.ts, key-value.ts, the first program in the README of
// @quorate/locks, and a deploy of container.ts.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, onTestFinished, test, vi } from "vitest";

vi.setConfig({ testTimeout: 240_000 });
const folder = join(import.meta.dirname, "..");
/** The system does not assign these ports to other programs while an instance restarts. */
const freeAddresses = async (count: number) =>
  (await findFreePorts(count)).map((port) => `127.0.0.1:${port}`);
const ids = ["a", "b", "c"];

function processes() {
  const directory = temporaryDirectory();
  const lines: string[] = [];
  const stoppers = new Map<string, (signal: NodeJS.Signals) => Promise<unknown>>();
  const stop = (id: string, signal: NodeJS.Signals) => stoppers.get(id)?.(signal);
  const start = (id: string, args: readonly string[], env: object = {}, cwd = folder) => {
    const child = spawn(process.execPath, args, {
      cwd,
      env: { ...process.env, ...env },
    });
    const closed = once(child, "close");
    stoppers.set(id, (signal) => {
      child.kill(signal);
      return closed;
    });
    onTestFinished(async () => void (await stop(id, "SIGKILL")));
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input }).on("line", (line) => lines.push(line));
    }
  };
  /** Waits for a line, and returns its words. */
  const line = (matches: (words: string[]) => boolean) =>
    vi.waitFor(() => {
      const found = lines.map((each) => each.split(" ")).find(matches);
      if (found === undefined) throw new Error(`no such line in:\n${lines.join("\n")}`);
      return found;
    }, 120_000);
  return { directory, start, stop, line };
}

test.each(["TCP", "NATS"])("key-value.ts over %s loses no write with its leader", async (kind) => {
  await using broker = kind === "NATS" ? await NatsServer.start() : undefined;
  const { directory, start, stop, line } = processes();
  const ports = await findFreePorts(6);
  const env = { HTTP_PORTS: ports.slice(0, 3).join(), RAFT_PORTS: ports.slice(3).join() };
  const program = join(folder, "key-value.ts");
  for (const id of ids) start(id, [program, id, broker?.url ?? "tcp"], env, directory);
  for (const id of ids) await line((words) => words[0] === id && words.includes("listening"));
  /** Retries during an election. */
  const request = (id: string, key: string, init: RequestInit = {}) =>
    vi.waitFor(async () => {
      const response = await fetch(`http://127.0.0.1:${ports[ids.indexOf(id)]}/${key}`, init);
      const body = await response.text();
      if (response.status >= 500) throw new Error(body);
      return { body, leaderId: response.headers.get("Raft-Leader") ?? "" };
    }, 120_000);

  for (const id of ids) await request(id, id, { method: "PUT", body: id });
  const { leaderId } = await request("a", "a");
  expect(await stop(leaderId, "SIGKILL")).toContain("SIGKILL");

  for (const id of ids.filter((each) => each !== leaderId)) {
    await request(id, "later", { method: "PUT", body: id });
    const read = await Promise.all([...ids, "later"].map((key) => request(id, key)));
    expect(read.map(({ body }) => body)).toEqual([...ids, id]);
  }
});

test("key-value.ts exits cleanly on SIGTERM, and the other nodes carry on", async () => {
  const { directory, start, stop, line } = processes();
  const ports = await findFreePorts(6);
  const env = { HTTP_PORTS: ports.slice(0, 3).join(), RAFT_PORTS: ports.slice(3).join() };
  for (const id of ids) start(id, [join(folder, "key-value.ts"), id], env, directory);
  for (const id of ids) await line((words) => words[0] === id && words.includes("listening"));
  /** Writes to a node, and returns the leader's ID. Retries if a busy host causes an election. */
  const put = (id: string) =>
    vi.waitFor(async () => {
      const url = `http://127.0.0.1:${ports[ids.indexOf(id)]}/key`;
      const response = await fetch(url, { method: "PUT", body: id });
      if (!response.ok) throw new Error(await response.text());
      return response.headers.get("Raft-Leader") ?? "";
    }, 120_000);

  const leaderId = await vi.waitUntil(() => put("a"), 120_000);
  expect(await stop(leaderId, "SIGTERM")).toEqual([0, null]);

  for (const id of ids.filter((each) => each !== leaderId)) {
    expect(await put(id)).not.toBe(leaderId);
  }
});

test("key-value.ts stops at a command from a newer release, and says what to do", async () => {
  const { directory, start, line } = processes();
  const ports = await findFreePorts(6);
  const env = { HTTP_PORTS: ports.slice(0, 3).join(), RAFT_PORTS: ports.slice(3).join() };
  const newer = readFileSync(join(folder, "key-value.ts"), "utf8")
    .replaceAll('"put"', '"set"')
    .replace("data/", `${directory}/`);
  start("a", [join(folder, "key-value.ts"), "a"], env, directory);
  for (const id of ["b", "c"]) {
    start(id, ["--input-type=module-typescript", "--eval", newer, "key-value.ts", id], env);
  }
  for (const id of ids) await line((words) => words[0] === id && words.includes("listening"));
  const put = () => fetch(`http://127.0.0.1:${ports[1]}/key`, { method: "PUT", body: "value" });
  await vi.waitFor(async () => expect((await put()).ok).toBe(true), 120_000);

  const error = await line((words) => words.join(" ").includes("QUORATE_APPLY_FAILED"));
  expect(error.join(" ")).toMatch(/unknown command type "set".*run that release on this node/);
});

test.each(["performance.now()", "Math.random()"])(
  "key-value.ts prints a warning if its apply uses %s",
  async (impure) => {
    const { directory, start, line } = processes();
    const ports = await findFreePorts(6);
    const env = { HTTP_PORTS: ports.slice(0, 3).join(), RAFT_PORTS: ports.slice(3).join() };
    const program = readFileSync(join(folder, "key-value.ts"), "utf8")
      .replace("command.value)", `pack(${impure}))`)
      .replace("data/", `${directory}/`);
    for (const id of ids) {
      start(id, ["--input-type=module-typescript", "--eval", program, "key-value.ts", id], env);
    }
    const put = () => fetch(`http://127.0.0.1:${ports[0]}/key`, { method: "PUT", body: "value" });
    await vi.waitFor(async () => expect((await put()).ok).toBe(true), 120_000);

    const warning = await line((words) => words.includes("QUORATE_SNAPSHOTS_DIFFER:"));
    expect(warning.join(" ")).toMatch(/at index \d+.*clock, random numbers/);
  },
);

test("each of the three processes of map.ts sees the keys of all", async () => {
  const { directory, start, line } = processes();
  const [program, addresses] = [join(folder, "map.ts"), await freeAddresses(3)];
  for (const id of ids) start(id, [program, id, ...addresses], {}, directory);
  const seen = await Promise.all(
    ids.map((id) => line(([own, , json]) => own === id && json?.split(",").length === 3)),
  );
  const all = { a: "started", b: "started", c: "started" };
  expect(seen.map(([, , json = ""]) => JSON.parse(json))).toEqual([all, all, all]);
});

test("the first program of the README lets another node work, under a higher token, when the working one is killed", async () => {
  const { directory, start, stop, line } = processes();
  const addresses = await freeAddresses(3);
  const [, shown = ""] =
    /```js\n(.*?)\n```/s.exec(readFileSync(join(folder, "../packages/locks/README.md"), "utf8")) ??
    [];
  const program = shown
    .replaceAll(/127\.0\.0\.1:\d+/g, () => addresses.pop() ?? "")
    .replace("data/", `${directory}/`);
  for (const id of ids) {
    start(id, ["--input-type=module", "--eval", program, "app.mjs", id], { FORCE_COLOR: "0" });
  }
  const [first = "", , token] = await line(([, verb]) => verb === "works");
  await stop(first, "SIGKILL");
  const [, , nextToken] = await line(([id, verb]) => verb === "works" && id !== first);
  expect(Number(nextToken)).toBeGreaterThan(Number(token));
});

test("container.ts keeps its data when one node after the other gets an empty disk", async () => {
  const { directory, start, stop, line } = processes();
  const [a, b, c] = await freeAddresses(3);
  const deploy = (ID: string) =>
    start(ID, ["container.ts"], {
      ID,
      MEMBERS: JSON.stringify({ a, b, c }),
      DATA: mkdtempSync(join(directory, ID)),
    });
  ids.forEach(deploy);
  for (const id of ids) await line((words) => words.join(" ").startsWith(`${id} is ready`));
  for (const [position, id] of ids.entries()) {
    await stop(id, "SIGTERM");
    deploy(id);
    expect(
      await line((words) => words.join(" ").endsWith(`is ready: start ${4 + position}`)),
    ).toContain(id);
  }
});
