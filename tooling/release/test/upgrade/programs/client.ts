// An application that keeps one client connected to the counter service.
// Usage: client.ts PORT ENDPOINT...

import { connect } from "@quorate/client";
import type { ServiceState } from "@quorate/counter";
import { serveCounters } from "./serve-counters.ts";

const [port, ...endpoints] = process.argv.slice(2);
const client = connect<ServiceState>({ endpoints, timeoutMs: 180_000 });
await serveCounters(Number(port), {
  add: (name) => client.call.counters.add({ name }),
  get: (name) => client.read.counters.get(name),
});
