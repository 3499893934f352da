// Follows the Express and Fastify guides with real processes.
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { expectCommentedOutput, launch, setUpTutorial } from "../../src/guides/tutorial.ts";

const express = {
  guide: "docs/tables/express.md",
  request: { method: "GET", path: "/" },
  // The test needs an incomplete request. Express runs a route as soon as it has all the headers,
  // so we leave out the blank line that marks the end of the headers.
  head: "GET / HTTP/1.1\r\nHost: a\r\n",
  unavailable: /try again later/,
};
const fastify = {
  guide: "docs/tables/fastify.md",
  request: { method: "PUT", path: "/seats/8/carol" },
  // Fastify waits for the body, which will be a single line break.
  head:
    "PUT /seats/8/carol HTTP/1.1\r\nHost: a\r\n" +
    "Content-Type: text/plain\r\nContent-Length: 2\r\n\r\n",
  unavailable: /^{"outcome":"(none|unknown)"}$/,
};

/** Loaded into each instance, so that a test can make its disk fail by sending SIGUSR2. */
const failingDisk = `
  import fs from "node:fs";
  import { syncBuiltinESMExports } from "node:module";
  process.on("SIGUSR2", () => {
    const error = Object.assign(new Error("EIO: i/o error, write"), { code: "EIO" });
    fs.write = (...args) => args.at(-1)(error);
    syncBuiltinESMExports();
    console.log("disk broken");
  });`;

/** Saves a guide's files. Calling `start` then runs one of the guide's three instances. */
async function follow(guide: string) {
  const { project, scripts } = await setUpTutorial(guide);
  const [startAll = "", requests = "", ...others] = scripts;
  expect(others).toEqual([]);
  writeFileSync(join(project, "failing-disk.js"), failingDisk);
  const [peers, ...commands] = startAll.split("\n");
  const preload = "export NODE_OPTIONS='--import ./failing-disk.js'";

  function start(position: number) {
    const command = commands[position]?.replace(/ &$/, "") ?? "false";
    const port = Number(/PORT=(\d+)/.exec(command)?.[1]);
    const send = ({ method = "GET", path = "/readyz" }) =>
      fetch(`http://127.0.0.1:${port}${path}`, { method, headers: { connection: "close" } });
    const status = async (request = {}) => (await send(request).catch(() => undefined))?.status;
    return { ...launch(project, `${peers}\n${preload}\n${command}`), port, send, status };
  }
  async function startThree() {
    const instances = [start(0), start(1), start(2)] as const;
    await Promise.all(instances.map(({ waitFor }) => waitFor(/^ready$/m)));
    return instances;
  }
  return { project, requests, start, startThree };
}

describe.each([express, fastify])("$guide", ({ guide, request, head, unavailable }) => {
  test("the requests print what the guide says they will", async () => {
    const { project, requests, startThree } = await follow(guide);
    await startThree();
    await expectCommentedOutput(project, requests);
  });

  test("an instance that's still waiting for its peers isn't ready, and can be stopped", async () => {
    const alone = (await follow(guide)).start(0);
    await expect.poll(() => alone.status()).toBe(503);
    alone.child.kill("SIGTERM");
    expect(await alone.closed).toEqual([0, null]);
  });

  test("requests succeed with one instance down, and get a 503 with two down", async () => {
    const [first, second, last] = await (await follow(guide)).startThree();
    await first.interrupt();
    await expect.poll(() => last.status()).toBe(200);
    expect(await last.status(request)).toBe(200);

    await second.interrupt();
    const response = await last.send(request);
    expect(response.status).toBe(503);
    expect(await response.text()).toMatch(unavailable);
    expect(await last.status()).toBe(503);
  });

  test("SIGTERM lets a request in flight finish, and then closes its connection", async () => {
    const [instance] = await (await follow(guide)).startThree();
    const socket = connect(instance.port, "127.0.0.1");
    onTestFinished(() => void socket.destroy());
    let received = "";
    socket.on("data", (bytes) => (received += bytes));
    const ended = once(socket, "end");
    // Send a health check followed by an incomplete request, in a single write. When the response
    // to the health check arrives, we know that the server has also read the incomplete request.
    socket.write(`GET /readyz HTTP/1.1\r\nHost: a\r\n\r\n${head}`);
    await expect.poll(() => received).toContain("ready");

    instance.child.kill("SIGTERM");
    await expect.poll(() => instance.status()).toBeUndefined();
    received = "";
    socket.write("\r\n");
    await expect.poll(() => received).toMatch(/^HTTP\/1.1 200 .*connection: close/is);
    await ended;
    expect(await instance.closed).toEqual([0, null]);
  });

  test("an instance exits with code 1 if its disk fails", async () => {
    const [broken, other] = await (await follow(guide)).startThree();
    broken.child.kill("SIGUSR2");
    await broken.waitFor(/disk broken/);
    await other.status(request);
    expect(await broken.closed).toEqual([1, null]);
    expect(broken.output()).toContain("QUORATE_STORAGE_FAILED");
  });
});

test("the Express limit still holds after the instance that counted the requests is killed", async () => {
  const [first, second] = await (await follow(express.guide)).startThree();
  for (let count = 0; count < 3; count++) expect(await first.status(express.request)).toBe(200);
  await first.interrupt();
  await expect.poll(() => second.status()).toBe(200);
  expect(await second.status(express.request)).toBe(429);
});

test("the Express store keeps limiters apart, and can take back, reset and expire hits", async () => {
  const { project } = await setUpTutorial(express.guide);
  const program = `
    import { localState } from "quorate";
    import { quorateStore, state } from "./store.ts";
    let time = 0;
    const node = localState(state, { now: () => time });
    const [api, login] = ["api/", "login/"].map((prefix) => quorateStore(node, prefix));
    for (const store of [api, login]) store.init({ windowMs: 1000 });
    const hit = async (store) => (await store.increment("ada")).totalHits;
    const counts = [await hit(api), await hit(api), await hit(login)];
    time = 900;
    await api.decrement("ada");
    await login.resetKey("ada");
    counts.push(await hit(api), await hit(login));
    time = 1100;
    counts.push(await hit(api), await hit(login));
    console.log(counts.join());`;
  writeFileSync(join(project, "check.js"), program);
  await expectCommentedOutput(project, "node check.js # 1,2,1,2,1,1,2");
});
