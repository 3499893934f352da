// Measures 256 callers that share one capped counter, and compares the built counter service with
// etcd and Redis. The same callers also show what the cap costs, and how fast they're refused.
import { codeOf } from "@quorate/contracts";
import { type Benchmark, SAMPLE_LENGTH } from "../measure.ts";
import type { HttpClient } from "../native-load.ts";
import { etcdGrants } from "../systems/etcd-counter.ts";
import { etcd } from "../systems/etcd.ts";
import { builtCommand, quorate, type ServiceStore } from "../systems/quorate.ts";
import { redis, redisIncrements, type RedisStore } from "../systems/redis.ts";
import { on, sharing } from "../systems/system.ts";
import { loaded, loadedBy, loadedOnKeptConnections } from "../workloads.ts";

const NAME = "quota";
/** No run reaches this cap, so every increment is granted. */
const ROOMY = 10 ** 12;
/** Every increment would cross this cap. */
const FULL = 0;

const usual = { inFlight: 256, connections: 4, length: SAMPLE_LENGTH };
/** HTTP/1.1 and Redis's WAITAOF both need a connection for each caller. */
const manyConnections = { ...usual, connections: 256 };

/** `program` supplies the command line for starting the service. */
export function cappedBenchmarks(program = builtCommand): readonly Benchmark[] {
  const onService = sharing(quorate(program));
  const withClient = (operation: (store: ServiceStore, caller: number) => Promise<unknown>) => ({
    open: onService(loaded({ ...usual, operation })),
  });
  const overHttp = (body: object, status: number) => ({
    needs: ["h2load"] as const,
    open: onService(loadedOnKeptConnections(httpIncrements(body, status), manyConnections)),
  });
  const grants = { group: "capped", unit: "grants/s" };
  const refusals = { group: "capped", unit: "refusals/s" };
  return [
    {
      ...grants,
      name: "capped-plain",
      comparedTo: "capped",
      ...withClient((store, caller) => store.increment(caller, NAME)),
    },
    {
      ...grants,
      name: "capped",
      comparedTo: "capped-etcd",
      ...withClient((store, caller) => store.increment(caller, NAME, ROOMY)),
    },
    { ...refusals, name: "capped-refused", comparedTo: "capped", ...withClient(beRefused) },
    { ...grants, name: "capped-http-plain", comparedTo: "capped-http", ...overHttp({}, 200) },
    { ...grants, name: "capped-http", comparedTo: "capped-etcd", ...overHttp({ max: ROOMY }, 200) },
    {
      ...refusals,
      name: "capped-http-refused",
      comparedTo: "capped-http",
      ...overHttp({ max: FULL }, 412),
    },
    { ...grants, name: "capped-etcd", needs: ["etcd"], open: on(etcd, etcdGrants(ROOMY, usual)) },
    ...inRedis().map((benchmark) => ({ ...grants, comparedTo: "capped", ...benchmark })),
  ];
}

function inRedis(): readonly Pick<Benchmark, "name" | "needs" | "open">[] {
  const onRedis = sharing(redis);
  const operation = (store: RedisStore, caller: number) => store.increment(caller, NAME, ROOMY);
  return [
    {
      name: "capped-redis",
      needs: ["redis-server", "redis-benchmark"],
      open: onRedis(loadedBy(redisIncrements(NAME, ROOMY), usual)),
    },
    {
      name: "capped-redis-wait",
      needs: ["redis-server"],
      open: onRedis(loaded({ ...manyConnections, operation })),
    },
  ];
}

async function beRefused(store: ServiceStore, caller: number): Promise<void> {
  try {
    await store.increment(caller, NAME, FULL);
  } catch (error) {
    if (codeOf(error) === "QUORATE_PRECONDITION") return;
    throw error;
  }
  throw new Error("the service granted an increment beyond the cap");
}

function httpIncrements(body: object, status: number): HttpClient {
  return ({ http }, send) => {
    const url = `http://127.0.0.1:${http}/v1/counters/${NAME}/increments`;
    const flags = ["--h1", "--header=content-type: application/json"];
    return send({ url, flags, body: JSON.stringify(body), status });
  };
}
