// Durable increments in three processes that run the sources: over HTTP beside a bare echo server, and with the binary client.
import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import type { Benchmark, Sampler } from "../benchmark.ts";
import { closedLoop, sampleOf } from "../load.ts";
import { cluster, echo, type Servers } from "../servers.ts";
import { httpCallers, jsonRequest } from "../wire.ts";

export const incrementBenchmarks: readonly Benchmark[] = [1, 64, 256].flatMap((inFlight) => {
  const [bare, http] = [`http-echo-${inFlight}`, `http-write-${inFlight}`];
  return [
    { name: bare, unit: "requests/s", open: () => openHttp(echo, inFlight) },
    { name: http, unit: "writes/s", comparedTo: bare, open: () => openHttp(cluster, inFlight) },
    { name: `client-write-${inFlight}`, unit: "writes/s", comparedTo: http, open: () => openClient(inFlight) },
  ];
});

async function openHttp(servers: Servers, inFlight: number): Promise<Sampler> {
  const { url } = await servers.use();
  const requests = Array.from({ length: inFlight }, (_, at) =>
    Buffer.from(jsonRequest(`POST /v1/counters/c${at}/increments`, '{"by":1}')),
  );
  return {
    async sample(sampleMs) {
      // New connections for each sample, because servers close idle ones.
      using http = await httpCallers(Number(url.port), inFlight);
      return sampleOf(await closedLoop((caller) => http.send(caller, requests[caller] ?? ""), inFlight, sampleMs));
    },
    close: () => servers.release(),
  };
}

async function openClient(inFlight: number): Promise<Sampler> {
  const client = connect<ServiceState>({ endpoints: (await cluster.use()).clientUrls });
  const add = (caller: number) => client.call.counters.add({ name: `c${caller}`, by: 1 });
  return {
    sample: async (sampleMs) => sampleOf(await closedLoop(add, inFlight, sampleMs)),
    close: () => client.close().then(() => cluster.release()),
  };
}
