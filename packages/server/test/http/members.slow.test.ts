// The membership of real nodes changes over HTTP: growing, shrinking, and lost disks.

import { eventually } from "@quorate/testkit/eventually";
import { expect, test } from "vitest";
import { MemoryCluster } from "../support/memory-cluster.ts";

const increments = "/v1/counters/hits/increments";
const members = "/v1/cluster/members";

type Listed = {
  readonly id: string;
  readonly role: string;
  readonly http: string;
  readonly store: string;
  readonly lastContactMs?: number;
};

async function listed(cluster: MemoryCluster): Promise<readonly Listed[]> {
  const reply = await cluster.request(await cluster.leader(), "GET", members);
  return reply.json["members"] as readonly Listed[]; // the shape that the tests of the routes check
}

/** Waits until the leader lists exactly these voters. */
function voters(cluster: MemoryCluster, ids: readonly string[]): Promise<readonly Listed[]> {
  return eventually(`the voters are ${ids.join(", ")}`, async () => {
    const list = await listed(cluster);
    const found = list.filter(({ role }) => role === "voter").map(({ id }) => id);
    return found.join() === ids.join() ? list : undefined;
  });
}

test("a new node waits until it is added, votes when it has caught up, and reads the addresses from the log", async () => {
  await using cluster = await MemoryCluster.start(3);
  await cluster.request(await cluster.leader(), "POST", increments, { body: { by: 5 } });
  await cluster.startNewNode("n4");
  await eventually("n4 reports that it waits", () => cluster.serverEventsOf("n4")[0]);
  expect(cluster.serverEventsOf("n4")).toEqual([
    {
      type: "joining",
      detail: expect.stringMatching(
        /"n4" is waiting to be added.*`quorate members add n4 --http n4.test --client n4.test:1`$/,
      ),
    },
  ]);
  const ready = await cluster.request("n4", "GET", "/readyz");
  expect(ready.json["reasons"]).toContain(cluster.serverEventsOf("n4")[0]?.detail);
  const added = await cluster.request(await cluster.leader(), "POST", members, {
    body: { id: "n4", http: "http://n4.test" },
  });
  expect(added.status).toBe(200);
  await voters(cluster, ["n1", "n2", "n3", "n4"]);
  const read = await eventually("the new node has the state", async () => {
    const reply = await cluster.request("n4", "GET", "/v1/counters/hits");
    return reply.status === 200 ? reply : undefined;
  });
  expect(read.json).toMatchObject({ value: 5 });
  expect(read.headers.get("raft-consistency")).toBe("linearizable");
  expect(cluster.serverEventsOf("n4").map(({ type }) => type)).toContain("joined");
  const list = (await cluster.request("n4", "GET", `${members}?consistency=stale`)).json["members"];
  const fromLog = cluster.ids.map((id) =>
    expect.objectContaining({ id, http: `http://${id}.test` }),
  );
  expect(list).toEqual(fromLog);
});

test("a learner has no vote until it is promoted, and a voter can be demoted", async () => {
  await using cluster = await MemoryCluster.start(3);
  await cluster.startNewNode("n4");
  const leader = await cluster.leader();
  await cluster.request(leader, "POST", members, {
    body: { id: "n4", http: "http://n4.test", role: "learner" },
  });
  const promoted = await eventually("n4 is promoted", async () => {
    const reply = await cluster.request(leader, "PATCH", `${members}/n4`, {
      body: { role: "voter" },
    });
    return reply.status === 200 ? reply : undefined;
  });
  expect(promoted.json["members"]).toContainEqual(
    expect.objectContaining({ id: "n4", role: "voter" }),
  );
  const demoted = await cluster.request(leader, "PATCH", `${members}/n4`, {
    body: { role: "learner" },
  });
  expect(demoted.json["members"]).toContainEqual(
    expect.objectContaining({ id: "n4", role: "learner", promotes: false }),
  );
});

test("a leader that removes itself commits that and hands over", async () => {
  await using cluster = await MemoryCluster.start(3);
  const old = await cluster.leader();
  const removed = await cluster.request(old, "DELETE", `${members}/${old}`);
  expect(removed.status).toBe(200);
  const notice = await eventually("the old leader says that it was removed", () =>
    cluster.serverEventsOf(old).find(({ type }) => type === "removed"),
  );
  expect(notice.detail).toContain(`"${old}" was removed from the cluster. Stop this node`);
  await cluster.stopNode(old);
  expect(await cluster.leader()).not.toBe(old);
  await voters(
    cluster,
    cluster.ids.filter((id) => id !== old),
  );
});

test("a follower that was removed while it was cut off learns of it when the link returns", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const removed = cluster.ids.find((id) => id !== leader) ?? "";
  for (const other of cluster.ids.filter((id) => id !== removed)) {
    cluster.network.cut({ from: other, to: removed });
    cluster.network.cut({ from: removed, to: other });
  }
  expect((await cluster.request(leader, "DELETE", `${members}/${removed}`)).status).toBe(200);
  cluster.network.heal();
  const notice = await eventually("it says that it was removed", () =>
    cluster.serverEventsOf(removed).find(({ type }) => type === "removed"),
  );
  expect(notice.detail).toContain(`add it back by running \`quorate members add ${removed} --http`);
});

test("a change under the condition of an older list is rejected", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const other = cluster.ids.find((id) => id !== leader) ?? "";
  const etag = (await cluster.request(leader, "GET", members)).headers.get("etag") ?? "";
  const first = await cluster.request(leader, "PATCH", `${members}/${leader}`, {
    body: { priority: 1 },
    headers: { "if-match": etag },
  });
  expect(first.status).toBe(200);
  const second = await cluster.request(leader, "DELETE", `${members}/${other}`, {
    headers: { "if-match": etag },
  });
  expect(second).toMatchObject({
    status: 412,
    json: { code: "QUORATE_PRECONDITION", outcome: "none" },
  });
  expect(second.json["configurationIndex"]).toBe(first.json["configurationIndex"]);
});

test("two voters are replaced by two others in one step, through a joint configuration", async () => {
  await using cluster = await MemoryCluster.start(3);
  await cluster.leader();
  // The remaining initial voter will list only one of the three voters.
  cluster.bootstrapUntil = "2000-01-01T00:00Z";
  for (const id of cluster.ids) {
    await cluster.stopNode(id);
    await cluster.startNode(id);
  }
  const leader = await cluster.leader();
  const leaving = cluster.ids.filter((id) => id !== leader);
  for (const id of ["n4", "n5"]) {
    await cluster.startNewNode(id);
    const body = { id, http: `http://${id}.test`, role: "learner" };
    await eventually(`${id} is added`, async () => {
      const reply = await cluster.request(leader, "POST", members, { body });
      return reply.status === 200 ? true : undefined;
    });
  }
  const events = cluster.eventsOf(leader)[Symbol.asyncIterator]();
  await eventually("both have caught up", async () => {
    const reply = await cluster.request(leader, "PATCH", members, {
      body: { promote: ["n4", "n5"], remove: leaving },
    });
    return reply.status === 200 ? true : undefined;
  });
  await voters(cluster, [leader, "n4", "n5"]);
  const outgoing: unknown[] = [];
  while (outgoing.length < 2) {
    const { value } = await events.next();
    if (value?.type === "configurationChanged") {
      outgoing.push(value.configuration.outgoing?.toSorted());
    }
  }
  expect(outgoing, "the joint configuration, then the new one").toEqual([
    ["n1", "n2", "n3"],
    undefined,
  ]);
});

test("a change that would leave no responsive majority is rejected unless it is forced", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const [dead = "", alive = ""] = cluster.ids.filter((id) => id !== leader);
  await cluster.stopNode(dead);
  await eventually("the leader notices", async () => {
    const silent = (await listed(cluster)).find(({ id }) => id === dead);
    // The longest time for which adaptive timing counts a silent peer as responsive.
    return (silent?.lastContactMs ?? 0) > 2800 ? true : undefined;
  });
  const rejected = await cluster.request(leader, "DELETE", `${members}/${alive}`);
  expect(rejected).toMatchObject({
    status: 422,
    json: { code: "QUORATE_CHANGE_REJECTED", reason: "wouldLoseQuorum" },
  });
  expect(await cluster.request(leader, "DELETE", `${members}/${dead}`)).toMatchObject({
    status: 200,
  });
});

test("a node whose disk is gone comes back by itself, as a learner first", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const victim = cluster.ids.find((id) => id !== leader) ?? "";
  await cluster.request(leader, "POST", increments, { body: { by: 2 } });
  await cluster.wipeNode(victim);
  const before = (await cluster.request(leader, "GET", members)).json["configurationIndex"];
  await eventually("the members have changed twice", async () => {
    const { json } = await cluster.request(leader, "GET", members);
    return Number(json["configurationIndex"]) >= Number(before) + 2 ? true : undefined;
  });
  await voters(cluster, cluster.ids);
  const value = await eventually("the state is back", async () => {
    const reply = await cluster.request(victim, "GET", "/v1/counters/hits?consistency=stale");
    return reply.status === 200 ? reply.json["value"] : undefined;
  });
  expect(value).toBe(2);
});

test("with manual readmission, a node that lost its disk has no vote until it is readmitted", async () => {
  await using cluster = await MemoryCluster.start(3, { readmission: "manual" });
  const leader = await cluster.leader();
  const victim = cluster.ids.find((id) => id !== leader) ?? "";
  await cluster.wipeNode(victim);
  const storeOf = async () => (await listed(cluster)).find(({ id }) => id === victim)?.store;
  await eventually("the leader has noticed", async () =>
    (await storeOf()) === "replaced" ? true : undefined,
  );
  expect(await cluster.request(leader, "POST", `${members}/${victim}/readmission`)).toMatchObject({
    status: 200,
  });
  await voters(cluster, cluster.ids);
  await eventually("it counts again", async () =>
    (await storeOf()) === "current" ? true : undefined,
  );
});

test("two of three initial voters bootstrap no cluster, and name the missing initial voter", async () => {
  await using cluster = new MemoryCluster(3);
  await cluster.startNode("n1");
  await cluster.startNode("n2");
  const diagnosis = await eventually("the status says so", async () => {
    const { json } = await cluster.request("n1", "GET", "/v1/status");
    return String(json["diagnosis"]).includes("No response from n3") ? json : undefined;
  });
  expect(diagnosis["diagnosis"]).toContain("all 3 initial voters must be running");
  expect(diagnosis).toMatchObject({ term: 0, lastIndex: 0, leader: null });
  await cluster.startNode("n3");
  await cluster.leader();
});

test("a follower redirects admin requests if the client prefers that", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const follower = cluster.ids.find((id) => id !== leader) ?? "";
  expect(await cluster.request(follower, "GET", members)).toMatchObject({ status: 200 });
  for (const [method, path] of [
    ["GET", members],
    ["DELETE", `${members}/${follower}`],
    ["POST", `${members}/${follower}/readmission`],
    ["POST", "/v1/cluster/leader-transfer"],
    ["POST", "/v1/cluster/migrations"],
    ["GET", "/v1/cluster/snapshot"],
  ] as const) {
    const reply = await cluster.request(follower, method, path, {
      headers: { prefer: "redirect" },
    });
    expect([reply.status, reply.headers.get("location")]).toEqual([
      307,
      `http://${leader}.test${path}`,
    ]);
  }
  expect(await cluster.request(follower, "POST", "/v1/cluster/migrations")).toMatchObject({
    status: 200,
  });
});
