// Real processes join and leave a cluster under load. Every acknowledged write must remain.
import { readFileSync, rmSync } from "node:fs";
import {
  ask,
  type Cluster,
  Ledger,
  type Observer,
  prepareCluster,
  proveReplicas,
  type TestCluster,
  type TransportName,
  transports,
  Workload,
} from "@quorate/demo/fixtures";
import { until } from "@quorate/demo/wait";
import { expect, test } from "vitest";

const timeout = 120_000;
const passed = "2000-01-01T00:00Z";
const path = "/v1/cluster/members";

/** Starts three initial members, and prepares spare nodes that a test can start and add. */
async function withSpares(spares: number, transport: TransportName = "tcp"): Promise<TestCluster> {
  const prepared = await prepareCluster(3 + spares, transport);
  const { cluster, observer } = prepared;
  const all = entriesOf(cluster, "n1");
  const initialVoters = Object.fromEntries(Object.entries(all).slice(0, 3));
  for (const { id } of cluster.members) {
    const isSpare = initialVoters[id] === undefined;
    // With these long timeouts, a machine that is busy with ten other processes causes no
    // elections.
    const raft = { electionTimeoutMs: [400, 800], heartbeatMs: 100 };
    cluster.configure(id, {
      members: { ...initialVoters, [id]: all[id] },
      raft,
      ...(isSpare && { bootstrapUntil: passed }),
    });
  }
  await Promise.all(Object.keys(initialVoters).map((id) => cluster.start(id)));
  // Wait until every node has the first entry. Otherwise a test could kill the only node that has
  // stored the first entry of the cluster.
  await observer.settled(1, undefined, Object.keys(initialVoters));
  return prepared;
}

type Entry = { readonly peer: string; readonly http: string; readonly client: string };

function entriesOf(cluster: Cluster, id: string): Readonly<Record<string, Entry>> {
  return JSON.parse(readFileSync(cluster.member(id).configFile, "utf8")).members;
}

/**
 * Sends a membership change to the current leader until it has taken effect. An earlier attempt
 * whose response was lost counts too.
 */
async function change(
  observer: Observer,
  method: string,
  route: string,
  body?: object,
): Promise<void> {
  let last = "no response";
  const done = async (): Promise<true | undefined> => {
    const { leader } = await observer.leader();
    const request = { method, ...(body !== undefined && { body }) };
    const reply = await ask(leader?.http ?? "", route, request).catch(() => undefined);
    last = JSON.stringify(reply?.body ?? last);
    const reason = reply?.body["reason"];
    const isDone =
      reply?.status === 200 || reason === "alreadyMember" || reason === "unknownServer";
    return isDone ? true : undefined;
  };
  await until({ what: `${method} ${route}`, withinMs: 30_000, everyMs: 100 }, done).catch(
    (error: unknown) => {
      throw new Error(`the last response was ${last}`, { cause: error });
    },
  );
}

/** Makes a node the leader. */
async function lead({ cluster, observer }: TestCluster, id: string): Promise<void> {
  await until({ what: `${id} to lead`, withinMs: 30_000, everyMs: 100 }, async () => {
    const leader = await observer.leader();
    if (leader.id === id) return true;
    await ask(cluster.member(leader.id).url, "/v1/cluster/leader-transfer", {
      method: "POST",
      body: { to: id },
    });
    return undefined;
  });
}

async function add({ cluster, observer }: TestCluster, id: string): Promise<void> {
  await cluster.start(id);
  const entry = entriesOf(cluster, id)[id];
  await change(observer, "POST", path, { id, ...entry });
  await voters(observer, (ids) => ids.includes(id));
}

async function remove({ observer }: TestCluster, id: string): Promise<void> {
  await change(observer, "DELETE", `${path}/${id}`);
  await voters(observer, (ids) => !ids.includes(id));
}

/** Waits until the leader lists the expected voters. */
async function voters(
  observer: Observer,
  areRight: (ids: readonly string[]) => boolean,
): Promise<readonly string[]> {
  return until(
    { what: "the voters to be as they should", withinMs: 30_000, everyMs: 50 },
    async () => {
      const leader = await observer.leader();
      const ids = leader.members.filter(({ voter }) => voter).map(({ id }) => id);
      return areRight(ids) ? ids.toSorted() : undefined;
    },
  );
}

/** Waits until the diagnosis of a node contains `text`, and returns the diagnosis. */
async function diagnosis(cluster: Cluster, id: string, text: string): Promise<string> {
  return until({ what: `${id} to say "${text}"`, withinMs: 30_000, everyMs: 100 }, async () => {
    const { body } = await ask(cluster.member(id).url, "/v1/status");
    const said = body["diagnosis"];
    return typeof said === "string" && said.includes(text) ? said : undefined;
  });
}

/**
 * Waits for the writes that are in flight. If two leaders in a row left while retrying one of them,
 * the next would suspect it of being a poison command and delay it for 30 seconds.
 */
async function finishOpenWrites(ledger: Ledger): Promise<void> {
  const { open } = ledger;
  await until({ what: "the open writes to finish", withinMs: 20_000 }, () =>
    ledger.open.some((write) => open.includes(write)) ? undefined : true,
  );
}

test.each(transports)(
  "over %s, a cluster grows under load and loses all its initial voters, but no acknowledged write",
  {
    timeout,
  },
  async (transport) => {
    const running = await withSpares(3, transport);
    const { cluster, observer } = running;
    const ledger = new Ledger();
    const workload = new Workload({
      endpoints: cluster.urls,
      ledger,
      workers: 4,
      writesPerSecond: 200,
    });
    for (const id of ["n4", "n5"]) await add(running, id);
    expect(await voters(observer, (ids) => ids.length === 5)).toEqual([
      "n1",
      "n2",
      "n3",
      "n4",
      "n5",
    ]);
    // The initial members are only three of six voters, which is no majority.
    for (const id of ["n1", "n2", "n3"]) {
      await cluster.kill(id, "SIGTERM");
      cluster.configure(id, { bootstrapUntil: passed });
      await cluster.start(id);
      await finishOpenWrites(ledger);
    }
    await add(running, "n6");
    // n2 is a follower when it is removed. It learns of its removal from the nodes that it
    // contacts.
    for (const [next, leader] of [
      ["n1", "n1"],
      ["n2", "n3"],
      ["n3", "n3"],
    ] as const) {
      await lead(running, leader);
      await finishOpenWrites(ledger);
      await remove(running, next);
      expect(await diagnosis(cluster, next, `"${next}" was removed from the cluster`)).toContain(
        "Stop this node",
      );
      expect(cluster.process(next)?.output).toContain('"msg":"removed"');
      await cluster.kill(next);
      await finishOpenWrites(ledger);
    }
    const { acknowledged } = ledger;
    await until({ what: "50 more writes", withinMs: 20_000 }, () =>
      ledger.acknowledged >= acknowledged + 50 ? true : undefined,
    );
    await workload.stop(20_000);
    const ids = ["n4", "n5", "n6"];
    expect((await proveReplicas(cluster, ledger, { ids })).problems).toEqual([]);
  },
);

test.each(transports)(
  "over %s, a node whose disk was wiped comes back by itself and votes again, and nothing is lost",
  {
    timeout,
  },
  async (transport) => {
    const { cluster, observer } = await withSpares(0, transport);
    const ledger = new Ledger();
    const workload = new Workload({
      endpoints: cluster.urls,
      ledger,
      workers: 4,
      writesPerSecond: 200,
    });
    await until({ what: "50 writes", withinMs: 20_000 }, () =>
      ledger.acknowledged >= 50 ? true : undefined,
    );
    const leader = await observer.leader();
    const victim = leader.id === "n1" ? "n2" : "n1";
    await cluster.kill(victim);
    rmSync(cluster.member(victim).data, { recursive: true });
    await cluster.start(victim);
    const index = await until({ what: "the new store to be noted", withinMs: 30_000 }, async () => {
      const { leader: now } = await observer.leader();
      const { body } = await ask(now?.http ?? "", path);
      return Number(body["configurationIndex"]) > 2
        ? Number(body["configurationIndex"])
        : undefined;
    });
    expect(index).toBeGreaterThan(50);
    await voters(observer, (ids) => ids.length === 3);
    await workload.stop(20_000);
    expect((await proveReplicas(cluster, ledger)).problems).toEqual([]);
  },
);

test("two of three initial voters bootstrap no cluster and name the missing node", {
  timeout,
}, async () => {
  const { cluster, observer } = await prepareCluster(3);
  await Promise.all(["n1", "n2"].map((id) => cluster.start(id)));
  await diagnosis(cluster, "n1", "all 3 initial voters must be running");
  await diagnosis(cluster, "n2", "No response from n3");
  await until({ what: "a line in the log", withinMs: 20_000, everyMs: 100 }, () =>
    /QUORATE_NOT_BOOTSTRAPPED/.test(cluster.process("n1")?.output ?? "") ? true : undefined,
  );
  const { body } = await ask(cluster.member("n1").url, "/v1/status");
  expect(body).toMatchObject({ term: 0, lastIndex: 0, leader: null });
  await cluster.start("n3");
  await observer.leader();
});
