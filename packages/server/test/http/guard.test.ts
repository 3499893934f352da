// Pages of other sites, as browsers send their requests, also after DNS rebinding.

import { expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";

async function send(options: {
  readonly url: string;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly hosts?: readonly string[];
  readonly rejectsOtherHosts?: boolean;
}): Promise<Response> {
  const { url, method = "POST", headers = {}, hosts = [], rejectsOtherHosts = true } = options;
  const service = new FakeService({ hostRules: { hosts, rejectsOtherHosts } });
  return service.handle(new Request(`${url}/v1/counters/hits/increments`, { method, headers }));
}

test.each([
  "http://127.0.0.1:8101",
  "http://localhost:8101",
  "http://[::1]:8101",
  "http://10.1.2.3",
])("a program may use %s", async (url) => {
  expect((await send({ url })).status).toBe(200);
});

test("a name that is not one of the node is rejected, unless it is listed", async () => {
  const url = "http://evil.example:8101";
  const rejected = await send({ url });
  expect(rejected.status).toBe(403);
  expect(await rejected.json()).toMatchObject({
    code: "QUORATE_FORBIDDEN",
    reason: "host",
    detail: expect.stringMatching(/"n1" .*host name "evil\.example"/),
    hint: expect.stringContaining("http.hosts"),
    outcome: "none",
  });
  expect((await send({ url, hosts: ["evil.example"] })).status).toBe(200);
  expect((await send({ url, rejectsOtherHosts: false })).status).toBe(200);
});

test("health checks may use any name", async () => {
  const service = new FakeService({ hostRules: { hosts: [], rejectsOtherHosts: true } });
  expect((await service.handle(new Request("http://balancer.example/readyz"))).status).toBe(200);
});

test.each([
  {
    page: "of another site",
    url: "http://127.0.0.1:8101",
    headers: { origin: "https://evil.example" },
  },
  {
    page: "of another program here",
    url: "http://localhost:8101",
    headers: { origin: "http://localhost:3000" },
  },
  { page: "without a site", url: "http://127.0.0.1:8101", headers: { origin: "null" } },
  {
    page: "that hides its origin",
    url: "http://127.0.0.1:8101",
    headers: { "sec-fetch-site": "cross-site" },
  },
  {
    page: "after DNS rebinding",
    url: "http://evil.example:8101",
    headers: { origin: "http://evil.example:8101" },
  },
])("a page $page may not change the state", async ({ url, headers }) => {
  const response = await send({ url, headers, rejectsOtherHosts: false });
  expect(response.status).toBe(403);
  expect(await response.json()).toMatchObject({
    code: "QUORATE_FORBIDDEN",
    reason: "origin",
    outcome: "none",
  });
});

test.each([
  {
    page: "of the node itself",
    headers: { origin: "http://localhost:9000", "sec-fetch-site": "same-origin" },
  },
  { page: "of another member", headers: { origin: "http://127.0.0.1:8102" } },
  { page: "of a listed host", headers: { origin: "https://quorate.example" } },
])("a page $page may change the state", async ({ headers }) => {
  const response = await send({
    url: "http://localhost:9000",
    headers,
    hosts: ["quorate.example"],
  });
  expect(response.status).toBe(200);
});

test.each([
  { origin: "http://127.0.0.1:8102", path: "/v1/client", isAllowed: true },
  { origin: "https://quorate.example", path: "/v1/client", isAllowed: true },
  { origin: "https://quorate.example", path: "/v1/cluster/snapshot", isAllowed: false },
  { origin: "https://evil.example", path: "/v1/client", isAllowed: false },
  { origin: "null", path: "/v1/client", isAllowed: false },
])(
  "a page of $origin may read responses of $path: $isAllowed",
  async ({ origin, path, isAllowed }) => {
    const service = new FakeService({
      hostRules: { hosts: ["quorate.example"], rejectsOtherHosts: true },
    });
    for (const method of ["OPTIONS", "POST"]) {
      const { headers } = await service.handle(
        new Request(`http://localhost:9000${path}`, { method, headers: { origin } }),
      );
      expect(headers.get("access-control-allow-origin")).toBe(isAllowed ? origin : null);
      expect(headers.has("access-control-allow-credentials")).toBe(false);
    }
  },
);
