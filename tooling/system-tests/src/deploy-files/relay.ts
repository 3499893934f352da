// Relays a test's HTTP requests from inside a container, where the nodes' hostnames can be
// resolved. It reads one request per line from stdin and writes one response per line to stdout.
import { createInterface } from "node:readline";
import { setDefaultCACertificates } from "node:tls";

const TIMEOUT_MS = 10_000;

// Requests run concurrently, but their responses are printed in the order of the requests.
let printed = Promise.resolve();
for await (const line of createInterface({ input: process.stdin })) {
  const { url, ca, ...request } = JSON.parse(line);
  if (ca !== undefined) setDefaultCACertificates([ca]);
  const sending = send(url, { ...request, signal: AbortSignal.timeout(TIMEOUT_MS) });
  const reply = sending.catch((error: Error) => {
    const { message } = error.cause instanceof Error ? error.cause : error;
    return { status: 0, text: message };
  });
  printed = printed.then(async () => console.log(JSON.stringify(await reply)));
}

async function send(url: string, request: RequestInit): Promise<object> {
  const response = await fetch(url, { ...request, redirect: "error" });
  return { status: response.status, text: await response.text() };
}
