// The demo's network between real processes. Keys cut the leader off and heal the cut. An ordinary
// node ignores such requests.
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { actionsOf } from "../src/actions.ts";
import { Cluster } from "../src/cluster.ts";
import { parseOptions } from "../src/options.ts";
import { serverCommand } from "../src/server-command.ts";
import { Session } from "../src/session.ts";
import { until } from "../src/wait.ts";

/** Starts a session as the interactive demo does, and collects its event lines. */
async function startSession(...args: readonly string[]) {
  const demo = parseOptions(args, true);
  if (demo === undefined) throw new Error("the options ask for help");
  const lines: string[] = [];
  const log = { write: (line: string) => void lines.push(line) };
  const { signal } = new AbortController();
  const session = await Session.start({
    demo,
    log,
    signal,
    onFailure: (message) => lines.push(message),
  });
  onTestFinished(() => session.close());
  /** Runs the action of a key as soon as it is possible, and returns its target. */
  const press = async (key: string): Promise<string> => {
    const action = await until({ what: `the key ${key}`, withinMs: 60_000 }, () =>
      actionsOf(session).find((each) => each.key === key),
    );
    await action.run();
    return action.target ?? "";
  };
  return { session, lines, press };
}

describe("the keys", () => {
  test("p cuts the leader off, so that another one leads, and h lets it come back", async () => {
    const { session, lines, press } = await startSession();
    session.startLoad();
    const first = await press("p");
    expect(session.network.isCutOff(first)).toBe(true);
    await expect
      .poll(() => lines.findLast((line) => line.includes("LEADER")) ?? first)
      .not.toContain(first);
    await until({ what: "a lonely leader that steps down", withinMs: 20_000 }, async () => {
      const lonely = (await session.observer.statuses()).get(first);
      return lonely?.role !== "leader" && lonely?.leader === null ? true : undefined;
    });
    await press("h");
    expect(session.network.hasCuts).toBe(false);
    await session.catchUp(first);
    expect((await session.prove()).problems).toEqual([]);
    expect(lines.join("\n")).toMatch(
      new RegExp(`${first} cut off from the other nodes[^]*all cuts healed[^]*blocked by cuts`),
    );
  });

  test("a node that is killed while it is cut off is still cut off when it is back", async () => {
    const { session, lines, press } = await startSession("--network", "bad");
    // This test kills a node right away, which is only safe once every node has the first log
    // entry. Check that `startSession` waited for that entry to reach all three nodes.
    const atStart = [...(await session.observer.statuses()).values()];
    expect(atStart.map(({ lastApplied }) => lastApplied > 0)).toEqual([true, true, true]);
    session.startLoad();
    const lonely = await session.cutOffLeader();
    await session.cluster.kill(lonely);
    await press("r");
    await expect.poll(() => lines).toContain(`${lonely} is back, but is still cut off`);
    const { term } = await session.observer.leader();
    // The observer leaves out a node that's slow to respond, so ask until this one has answered.
    const status = await vi.waitUntil(async () => (await session.observer.statuses()).get(lonely), {
      timeout: 60_000,
    });
    expect(status).toMatchObject({ leader: null });
    expect(status.term).toBeLessThan(term);
    expect((await session.prove()).problems).toEqual([]);
  });
});

test("a node of `quorate-counter start` ignores the demo's network faults", async () => {
  const options = { command: serverCommand(), nodes: 1, transport: "tcp", storage: "file" };
  const cluster = await Cluster.create(options);
  onTestFinished(() => cluster.close());
  const node = await cluster.start("n1");
  const response = node.tell({ type: "network", links: [] });
  await cluster.kill("n1", "SIGTERM");
  expect(await response).toBeUndefined();
  expect(await node.exited).toEqual({ code: 0, signal: null });
});
