// Writes continuously to a deployed cluster, then checks whether any acknowledged writes were lost.
import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { onTestFinished, vi } from "vitest";
import type { Kind } from "./projects.ts";
import type { Shell } from "./shell.ts";

type Target = {
  readonly kind: Kind;
  /** A command that runs Node.js on the cluster's network and forwards stdin to it. */
  readonly node: string;
  /** Requests are sent to these URLs in round-robin order. */
  readonly urls: readonly string[];
  readonly token?: string;
  /** The CA certificate, in PEM format. */
  readonly ca?: string;
  /** Retries each of the service's writes for a while before counting it as failed. */
  readonly retries?: boolean;
};

/** `status` is 0 if the request failed without a response. */
type Reply = { readonly status: number; readonly text: string };

const WRITE_INTERVAL_MS = 100;
const RETRY_MS = 30_000;
/** A long test writes thousands of keys, which take minutes to read back one at a time. */
const CONCURRENT_READS = 16;
const patience = { timeout: 180_000, interval: 200 };

export class Writer {
  readonly acknowledged: string[] = [];
  readonly failures: string[] = [];
  readonly #target: Target;
  readonly #relay: ChildProcessWithoutNullStreams;
  /** Callbacks for pending requests. A queue is enough because the relay responds in order. */
  readonly #waiting: ((reply: Reply) => void)[] = [];
  #requests = 0;
  #isPaused = true;
  #writing = Promise.resolve();

  /** Starts writing immediately, and stops when the test ends. */
  constructor(shell: Shell, target: Target) {
    this.#target = target;
    const RELAY = readFileSync(new URL("relay.ts", import.meta.url), "utf8");
    const command = `exec ${target.node} --input-type=module-typescript --eval "$RELAY"`;
    this.#relay = shell.in(".", { RELAY }).start(command);
    this.#relay.stderr.on("data", (text) => console.error(`relay: ${text}`));
    const lines = createInterface({ input: this.#relay.stdout });
    lines.on("line", (line) => this.#waiting.shift()?.(JSON.parse(line)));
    const closed = new Promise((resolve) => this.#relay.on("close", resolve));
    onTestFinished(async () => {
      this.#isPaused = true;
      this.#relay.stdin.end();
      await closed;
    });
    this.resume();
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    this.#writing = this.#writeUntilPaused();
  }

  /** Stops writing and waits for any in-flight write to finish. */
  async pause(): Promise<void> {
    this.#isPaused = true;
    await this.#writing;
  }

  /** Resumes writing and waits until the cluster has acknowledged `count` more writes. */
  async progress(count = 10): Promise<void> {
    const wanted = this.acknowledged.length + count;
    this.resume();
    await vi.waitFor(() => {
      if (this.acknowledged.length >= wanted) return;
      throw new Error(`the cluster isn't accepting writes:\n${this.failures.slice(-3).join("\n")}`);
    }, patience);
  }

  /** Pauses writing and returns the keys of any acknowledged writes that the cluster has lost. */
  async lost(): Promise<string[]> {
    await this.pause();
    const lost: string[] = [];
    const unread = this.acknowledged.values();
    const readKeys = async () => {
      for (const key of unread) {
        const isStored = await vi.waitFor(() => this.#isStored(key), patience);
        if (!isStored) lost.push(key);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENT_READS }, readKeys));
    return lost;
  }

  /** Sends a request to the next URL in the rotation, encoding `body` as JSON. */
  request(
    path: string,
    { method, body }: { method?: string; body?: unknown } = {},
  ): Promise<Reply> {
    const { urls, token, ca } = this.#target;
    const url = `${urls[this.#requests % urls.length]}${path}`;
    this.#requests += 1;
    const authorization = token && `Bearer ${token.trim()}`;
    const headers = { "content-type": "application/json", authorization };
    const request = { url, ca, method, headers, body: JSON.stringify(body) };
    this.#relay.stdin.write(`${JSON.stringify(request)}\n`);
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  async #writeUntilPaused(): Promise<void> {
    while (!this.#isPaused) {
      const key = String(this.#requests);
      let { status, text } = await this.#write(key);
      const deadlineMs = performance.now() + (this.#target.retries === true ? RETRY_MS : 0);
      while ((status === 0 || status >= 500) && performance.now() < deadlineMs) {
        await delay(WRITE_INTERVAL_MS);
        ({ status, text } = await this.#write(key));
      }
      // A retry gets 200 if an earlier attempt has already created the register.
      if (status === 201 || status === 200) this.acknowledged.push(key);
      else this.failures.push(`${status} ${text}`);
      await delay(WRITE_INTERVAL_MS);
    }
  }

  #write(key: string): Promise<Reply> {
    const value = valueOf(key);
    return this.#target.kind === "service"
      ? this.request(`/v1/registers/${key}`, { method: "PUT", body: { value } })
      : this.request("/bookings", { method: "POST", body: { seat: key, guest: value } });
  }

  async #isStored(key: string): Promise<boolean> {
    const folder = this.#target.kind === "service" ? "/v1/registers" : "/bookings";
    const { status, text } = await this.request(`${folder}/${key}`);
    if (status !== 200 && status !== 404) {
      throw new Error(`failed to read key "${key}": ${status} ${text}`);
    }
    return text.includes(JSON.stringify(valueOf(key)));
  }
}

function valueOf(key: string): string {
  return `guest ${key}`;
}
