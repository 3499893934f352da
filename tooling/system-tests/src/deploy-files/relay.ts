// A program that sends the requests of a test from a container, where the names of the nodes
// resolve. It reads one request from each line of its input, and prints each response as a line.
import { createInterface } from "node:readline";
import { setDefaultCACertificates } from "node:tls";

const TIMEOUT_MS = 10_000;

for await (const line of createInterface({ input: process.stdin })) {
  const { url, ca, ...request } = JSON.parse(line);
  if (ca !== undefined) setDefaultCACertificates([ca]);
  const sending = send(url, { ...request, signal: AbortSignal.timeout(TIMEOUT_MS) });
  const reply = await sending.catch((error: Error) => {
    const { message } = error.cause instanceof Error ? error.cause : error;
    return { status: 0, text: message };
  });
  console.log(JSON.stringify(reply));
}

/** Follows redirects itself, because `fetch` would not send the token to the leader. */
async function send(url: string, request: RequestInit): Promise<object> {
  const response = await fetch(url, { ...request, redirect: "manual" });
  const text = await response.text();
  const leader = response.status === 307 ? response.headers.get("location") : null;
  return leader === null ? { status: response.status, text } : send(leader, request);
}
