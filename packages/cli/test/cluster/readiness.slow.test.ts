// `members wait` agrees with `/readyz`, however the CLI reaches the nodes.

import { VirtualCluster } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { type Run, run } from "../support/run.ts";
import { inVirtualTime } from "../support/virtual-time.ts";

type Route = {
  readonly endpoints: string;
  /** Returns the node that answers at a host, or undefined if the connection is refused. */
  readonly nodeAt: (host: string, path: string) => string | undefined;
  /** Leaves the nodes' readiness out of their status. */
  readonly omitsReadiness?: boolean;
  /** Drops the body of health checks, as a node does for a token that's limited to some keys. */
  readonly isAnonymous?: boolean;
};

const listed: Route = { endpoints: "n1.test,n2.test,n3.test", nodeAt: (host) => host };
const advertised: Route = { ...listed, endpoints: "n1.test" };
const relayed: Route = {
  endpoints: "balancer",
  nodeAt: (host) => (host === "balancer" ? "n2.test" : undefined),
};

const cannotForward =
  `node "n3" couldn't reach a leader within 800 ms: this node can't forward writes ` +
  "to the leader";

/** Runs a command. Its requests take turns, because each one moves the cluster's clock. */
function command(cluster: VirtualCluster, route: Route, line: string): Promise<Run> {
  const send = async (url: URL): Promise<Response> => {
    const node = route.nodeAt(url.host, url.pathname) ?? "nowhere";
    await cluster.clock.run(50);
    const response = await cluster.fetch(`http://${node}${url.pathname}${url.search}`);
    if (route.isAnonymous === true && url.pathname === "/readyz") {
      return new Response(null, response);
    }
    if (route.omitsReadiness !== true) return response;
    const body = { ...JSON.parse(await response.text()), notReadyReasons: undefined };
    return new Response(JSON.stringify(body), response);
  };
  let previous: Promise<unknown> = Promise.resolve();
  const fetch = (url: string): Promise<Response> => {
    const response = previous.then(() => send(new URL(url)));
    previous = response.catch(() => {});
    return response;
  };
  const argv = `${line} --timeout-ms 2000`.split(" ");
  return inVirtualTime(() => run(argv, {}, { env: { QUORATE_ENDPOINTS: route.endpoints }, fetch }));
}

/** The node keeps replicating, so the leader's member list shows nothing wrong. */
function losePingsOfN3(cluster: VirtualCluster): void {
  cluster.loses = ({ type, from }) => type === "pingRequest" && from === "n3";
}

test.each<[string, Route]>([
  ["listed", listed],
  ["only advertised", advertised],
  ["behind a load balancer", relayed],
])("wait names a node that isn't ready when the nodes are %s", async (_name, route) => {
  await using cluster = await VirtualCluster.start();
  losePingsOfN3(cluster);
  expect(await cluster.get("n3", "/readyz")).toMatchObject({ status: 503 });

  const { exitCode, stderr } = await command(cluster, route, "members wait");
  expect(exitCode).toBe(1);
  expect(stderr).toContain(`ms: node "n3" isn't ready: ${cannotForward}`);
  expect(await command(cluster, route, "members wait n2")).toMatchObject({ exitCode: 0 });

  cluster.loses = () => false;
  expect(await command(cluster, route, "members wait")).toMatchObject({ exitCode: 0 });
});

test.each(["n1", "n3"])("a relayed node isn't ready while the disk of %s is full", async (full) => {
  await using cluster = await VirtualCluster.start();
  expect(await command(cluster, relayed, "members wait n3")).toMatchObject({ exitCode: 0 });

  for (const id of full === "n1" ? ["n1", "n2"] : ["n3"]) cluster.fullDisks.add(id);
  cluster.loses = ({ type }) => type === "timeoutNow";
  const { stderr } = await command(cluster, relayed, "members wait n3");
  expect(stderr).toMatch(/node "n3" isn't ready: .*disk space/);
});

test("a node isn't taken to be ready unless its status says so", async () => {
  await using cluster = await VirtualCluster.start();
  const { stderr } = await command(cluster, { ...listed, omitsReadiness: true }, "members wait");
  expect(stderr).toContain(`node "n1" isn't ready: its status doesn't include its readiness`);
});

test("a failed check counts even if the node doesn't say why", async () => {
  await using cluster = await VirtualCluster.start();
  losePingsOfN3(cluster);
  const route = { ...listed, isAnonymous: true };
  const { stderr } = await command(cluster, route, "members wait --writes-optional");
  expect(stderr).toMatch(/node "n3" isn't ready: .*status 503/);
});

test("a node isn't blamed if the load balancer sends its check to another one", async () => {
  await using cluster = await VirtualCluster.start();
  cluster.fullDisks.add("n2");
  losePingsOfN3(cluster);
  const nodeAt: Route["nodeAt"] = (host, path) =>
    path === "/readyz" ? "n3.test" : relayed.nodeAt(host, path);
  const route = { ...relayed, nodeAt };
  const ended = await command(cluster, route, "members wait n2 --writes-optional");
  expect(ended).toMatchObject({ exitCode: 0 });
});

test("a node that only takes part in Raft isn't ready", async () => {
  await using cluster = await VirtualCluster.start();
  cluster.loses = ({ type, to }) => type === "callRequest" && to === "n3";
  const { stderr } = await command(cluster, relayed, "members wait");
  expect(stderr).toContain(`node "n3" isn't ready: it didn't report its status`);
});

test.each([listed, relayed])(
  "--writes-optional accepts a full cluster at $endpoints, which can then be restarted",
  async (route) => {
    await using cluster = await VirtualCluster.start();
    cluster.fullDisks.add("n3");
    const { stderr } = await command(cluster, route, "members wait");
    expect(stderr).toMatch(/node "n3" isn't ready.*--writes-optional/s);
    const ended = await command(cluster, route, "members wait --writes-optional");
    expect(ended).toMatchObject({ exitCode: 0 });
  },
);

test("--writes-optional still waits for a node that can't forward writes", async () => {
  await using cluster = await VirtualCluster.start();
  losePingsOfN3(cluster);
  const { stderr } = await command(cluster, listed, "members wait --writes-optional");
  expect(stderr).toContain(`node "n3" isn't ready: ${cannotForward}`);
});
