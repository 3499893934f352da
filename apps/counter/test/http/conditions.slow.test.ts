// If-Match and If-None-Match on every route that has an ETag. RFC 9110, section 13.

import { fakeClusterId } from "@quorate/server/fixtures";
import { beforeEach, expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";

let service: FakeService;
const register = "/v1/registers/config";
const members = "/v1/cluster/members";

/** The register has the revision 2, and the members the configuration index 2. */
beforeEach(async () => {
  service = new FakeService();
  await service.request("PUT", register, { body: { value: 0 } });
  await service.request("PUT", register, { body: { value: 1 } });
  service.status = { configurationIndex: 2 };
});

const holding = [
  { "if-match": '"2"' },
  { "if-match": "*" },
  { "if-match": '"1", "2"' },
  { "if-match": ', W/"2" ,,"a,b","2",' },
  { "if-none-match": '"1"' },
  { "if-none-match": 'W/"1", "02"' },
  { "if-match": '"2"', "if-none-match": '"1"' },
];
const failingMatch = [
  { "if-match": 'W/"2"' },
  { "if-match": '"1", "3"' },
  { "if-match": '"02"' },
  { "if-match": '"*"' },
  { "if-match": '""' },
  { "if-match": '"1,2"' },
  { "if-match": '"99999999999999999999"' },
  { "if-match": '"1"', "if-none-match": "*" },
];
const failingNoneMatch = [
  { "if-none-match": "*" },
  { "if-none-match": '"2"' },
  { "if-none-match": '"1", W/"2"' },
  { "if-match": '"2"', "if-none-match": "*" },
];
const malformed = ["2", '"2', 'w/"2"', '"1" "2"', '*, "2"', '"a b"', ""].flatMap((value) => [
  { "if-match": value },
  { "if-none-match": value },
]);

const n4 = { id: "n4", peer: "127.0.0.1:7104", http: "127.0.0.1:8104" };
const writes = [
  { method: "PUT", path: register, body: { value: 2 } },
  { method: "DELETE", path: register, body: undefined },
  { method: "POST", path: members, body: n4 },
  { method: "PATCH", path: members, body: { remove: ["n2"] } },
  { method: "PATCH", path: `${members}/n2`, body: { priority: 1 } },
  { method: "PATCH", path: `${members}/n2`, body: { role: "voter" } },
  { method: "DELETE", path: `${members}/n2`, body: undefined },
];
const reads = [register, members].flatMap((path) =>
  ["GET", "HEAD"].map((method) => ({ method, path, body: undefined })),
);

function each<Route>(routes: readonly Route[], conditions: readonly object[]) {
  return routes.flatMap((route) => conditions.map((headers) => ({ ...route, headers })));
}

function send({ method, path, body, headers }: ReturnType<typeof each<(typeof writes)[0]>>[0]) {
  const tags = Object.entries(headers).map(([name, value]) => [name, tagsAt(path, value)]);
  return service.request(method, path, {
    ...(body && { body }),
    headers: Object.fromEntries(tags),
  });
}

/** The tags of the members contain the id of the cluster. */
function tagsAt(path: string, tags: string): string {
  return path === register ? tags : tags.replaceAll('"2"', `"2@${fakeClusterId}"`);
}

test.each(each([...writes, ...reads], holding))(
  "$method $path with $headers succeeds",
  async (r) => {
    expect([200, 204]).toContain((await send(r)).status);
  },
);

test.each(each(writes, [...failingMatch, ...failingNoneMatch]))(
  "$method $path with $headers is 412, and changes nothing",
  async (request) => {
    const reply = await send(request);
    expect(reply).toMatchObject({ status: 412, json: { code: "QUORATE_PRECONDITION" } });
    expect(reply.headers.get("etag")).toBe(tagsAt(request.path, '"2"'));
    expect(service.changes).toEqual([]);
    expect((await service.request("GET", register)).json).toMatchObject({ revision: 2 });
  },
);

test.each(each(reads, failingMatch))("$method $path with $headers is 412", async (request) => {
  expect((await send(request)).status).toBe(412);
});

test.each(each(reads, failingNoneMatch))("$method $path with $headers is 304", async (request) => {
  const { status, headers } = await send(request);
  expect(status).toBe(304);
  expect(headers.get("etag")).toBe(tagsAt(request.path, '"2"'));
  expect(headers.has("raft-index")).toBe(true);
});

test.each(each([...writes, ...reads], malformed))(
  "$method $path with $headers is 400",
  async (r) => {
    expect((await send(r)).status).toBe(400);
  },
);

test.each([
  ["PUT", { "if-match": 'W/"2"' }, 412],
  ["PUT", { "if-match": "*", "if-none-match": '"1"' }, 412],
  ["PUT", { "if-none-match": '"2"' }, 201],
  ["GET", { "if-match": "*" }, 404],
  ["DELETE", { "if-match": 'W/"2"' }, 404],
])("%s of a missing register with %j is %i", async (method, headers, status) => {
  const body = method === "PUT" ? { body: { value: 1 } } : {};
  const reply = await service.request(method, "/v1/registers/missing", { ...body, headers });
  expect(reply.status).toBe(status);
});

test.each([
  [{ "if-match": "*" }, 200],
  [{ "if-match": '"2"' }, 412],
  [{ "if-none-match": '"2"' }, 200],
  [{ "if-none-match": "*" }, 304],
])("a read of a resource without an ETag with %j is %i", async (headers, status) => {
  expect((await service.request("GET", "/v1/counters", { headers })).status).toBe(status);
});
