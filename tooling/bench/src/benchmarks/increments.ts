// Measures durable increments in a three-process cluster that runs from source. The HTTP API is
// compared with a bare echo server, while the client port and HTTP writes that a follower forwards
// are both compared with HTTP writes to the leader.
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import { serverCommand } from "@quorate/demo/server-command";
import { closedLoop, sampleOf } from "../load.ts";
import type { Benchmark, Sampler } from "../measure.ts";
import { echo } from "../systems/echo.ts";
import { quorate } from "../systems/quorate.ts";
import { type Deployment, type Member, sharing } from "../systems/system.ts";
import { httpCallers, jsonRequest } from "../wire.ts";

const onEcho = sharing(echo, 1);
// Use a long election timeout, because on a shared host the default occasionally triggers an
// election in the middle of a sample.
const onCluster = sharing(
  quorate(serverCommand, { raft: { electionTimeoutMs: [2000, 4000], heartbeatMs: 100 } }),
  3,
);

export const incrementBenchmarks: readonly Benchmark[] = [1, 64, 256].flatMap((inFlight) => {
  const bare = `http-echo-${inFlight}`;
  const http = `http-write-${inFlight}`;
  const requests = overHttp("leader", inFlight);
  return [
    { name: bare, unit: "requests/s", open: onEcho(requests) },
    { name: http, unit: "writes/s", comparedTo: bare, open: onCluster(requests) },
    {
      name: `http-forward-${inFlight}`,
      unit: "writes/s",
      comparedTo: http,
      open: onCluster(overHttp("follower", inFlight)),
    },
    {
      name: `client-write-${inFlight}`,
      unit: "writes/s",
      comparedTo: http,
      open: onCluster((servers, resources) => withClient(servers, inFlight, resources)),
    },
  ];
});

function overHttp(
  role: "leader" | "follower",
  inFlight: number,
): (servers: Deployment, resources: AsyncDisposableStack) => Sampler {
  const requests = Array.from({ length: inFlight }, (_, at) =>
    Buffer.from(jsonRequest(`POST /v1/counters/c${at}/increments`, '{"by":1}')),
  );
  return (servers, resources) => {
    // Keep the connections between samples, because Node.js is slow to accept many new ones.
    const connections = new Map<Member, ReturnType<typeof httpCallers>>();
    const open = async ({ http }: Member) => resources.use(await httpCallers(http, inFlight));
    return async (sampleMs) => {
      const roles = await servers.roles();
      const http = await connections.getOrInsertComputed(roles[role], open);
      const send = (caller: number) => http.send(caller, requests[caller] ?? "");
      return sampleOf(await closedLoop(send, inFlight, sampleMs));
    };
  };
}

async function withClient(
  servers: Deployment,
  inFlight: number,
  resources: AsyncDisposableStack,
): Promise<Sampler> {
  await servers.leader();
  const endpoints = servers.members.map((member) => `tcp://127.0.0.1:${member.client}`);
  const client = resources.use(connect<ServiceState>({ endpoints }));
  const add = (caller: number) => client.call.counters.add({ name: `c${caller}`, by: 1 });
  return async (sampleMs) => sampleOf(await closedLoop(add, inFlight, sampleMs));
}
