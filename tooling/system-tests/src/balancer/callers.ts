// The ways that an application can use counters through the load balancer: plain HTTP requests, or
// the typed client over either of its protocols.

import { setTimeout as delay } from "node:timers/promises";
import { connect } from "@quorate/client";
import { isQuorateError } from "@quorate/contracts";
import type { ServiceState } from "@quorate/counter";
import { onTestFinished } from "vitest";

export type Failure = {
  readonly outcome: "none" | "unknown";
  readonly code: string;
  readonly message: string;
  readonly retryable: boolean;
};

/** The counter's value, or the reason that the call failed. */
export type Result = { readonly outcome: "ok"; readonly value: number } | Failure;

export type Caller = {
  /** Identifies the kind of caller in failure messages. */
  readonly name: string;
  /** Adds 1 to a counter. `id` is unique to this write, so it can serve as an idempotency key. */
  readonly add: (counter: string, id: string) => Promise<Result>;
  readonly read: (counter: string) => Promise<Result>;
};

/** A caller that only sends an idempotency key if it's given one. */
type Protocol = Omit<Caller, "add"> & {
  readonly add: (counter: string, key?: string) => Promise<Result>;
};

const REQUEST_TIMEOUT_MS = 15_000;
const RETRY_PAUSE_MS = 200;
/** Stay within the default `keyWindowMs`, after which a retry may count as a new write. */
const RETRY_FOR_MS = 50_000;

/** Uses `fetch`, which keeps its connections alive and doesn't retry. */
export function plainHttp(url: string): Protocol {
  const send = async (path: string, init: RequestInit = {}): Promise<Result> => {
    try {
      const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
      const response = await fetch(`${url}/v1/counters/${path}`, { ...init, signal });
      return resultOf(response.status, await response.text());
    } catch (error) {
      return { outcome: "unknown", code: "no response", message: String(error), retryable: true };
    }
  };
  return {
    name: "plain HTTP",
    add(counter, key) {
      const headers = key === undefined ? {} : { "idempotency-key": key };
      return send(`${counter}/increments`, { method: "POST", headers });
    },
    read: (counter) => send(counter),
  };
}

/** Uses `@quorate/client`, which does its own retries for up to `timeoutMs`. */
export function typedClient(endpoint: string, timeoutMs: number): Protocol {
  const client = connect<ServiceState>({ endpoints: [endpoint], timeoutMs });
  onTestFinished(() => client.close());
  return {
    name: `the client over ${new URL(endpoint).protocol.slice(0, -1)}`,
    add(name, idempotencyKey) {
      const options = idempotencyKey === undefined ? {} : { idempotencyKey };
      return settle(client.call.counters.add({ name }, options));
    },
    read: (name) => settle(client.read.counters.get(name)),
  };
}

/** Makes each call once, without an idempotency key. */
export function withoutKeys(protocol: Protocol): Caller {
  return { ...protocol, add: (counter) => protocol.add(counter) };
}

/** Gives each write an idempotency key, and retries until the write has a definite result. */
export function withRetries(protocol: Protocol): Caller {
  return {
    ...protocol,
    name: `${protocol.name}, with retries`,
    async add(counter, key) {
      const deadlineMs = performance.now() + RETRY_FOR_MS;
      for (;;) {
        const result = await protocol.add(counter, key);
        if (result.outcome === "ok") return result;
        if (result.outcome === "none" && !result.retryable) return result;
        // An earlier attempt may have taken effect, even if this one didn't.
        if (performance.now() > deadlineMs) return { ...result, outcome: "unknown" };
        await delay(RETRY_PAUSE_MS);
      }
    },
  };
}

function resultOf(status: number, text: string): Result {
  if (!text.startsWith("{")) {
    return { outcome: "unknown", code: `${status} from the proxy`, message: text, retryable: true };
  }
  const body: Readonly<Record<string, unknown>> = JSON.parse(text);
  if (status === 200) return { outcome: "ok", value: Number(body["value"]) };
  if (body["code"] === "QUORATE_NOT_FOUND") return { outcome: "ok", value: 0 };
  return {
    outcome: body["outcome"] === "none" ? "none" : "unknown",
    code: String(body["code"]),
    message: String(body["detail"]),
    retryable: body["retryable"] === true,
  };
}

async function settle(call: Promise<number | undefined>): Promise<Result> {
  try {
    return { outcome: "ok", value: (await call) ?? 0 };
  } catch (error) {
    if (!isQuorateError(error)) throw error;
    const { outcome, code, message, retryable } = error;
    return { outcome, code, message, retryable };
  }
}
