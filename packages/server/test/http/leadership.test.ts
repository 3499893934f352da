// Moving leadership over HTTP: what is passed on to the node, and how each of its rejections looks.

import { beforeEach, expect, test } from "vitest";
import { noLeader, timedOut, transferAborted, transferRejected } from "../support/errors.ts";
import { FakeService } from "../support/fake-service.ts";

const path = "/v1/cluster/leader-transfer";
let service: FakeService;

beforeEach(() => {
  service = new FakeService();
});

test("a transfer to a named node responds with the new leader, its address and its term", async () => {
  const reply = await service.request("POST", path, { body: { to: "n3" } });
  expect(reply.status).toBe(200);
  expect(reply.json).toEqual({ leader: { id: "n3", http: "http://127.0.0.1:8103" }, term: 3 });
  expect(Object.fromEntries(reply.headers)).toMatchObject({
    "content-type": "application/json",
    "raft-index": "1",
    "raft-term": "3",
    "raft-consistency": "stale",
  });
  expect(service.transfers).toEqual(["n3"]);
});

test.each([{ body: undefined }, { body: {} }, { body: "{}" }])(
  "with the body $body the node chooses",
  async (options) => {
    const reply = await service.request(
      "POST",
      path,
      options.body === undefined ? {} : { body: options.body },
    );
    expect(reply).toMatchObject({ status: 200, json: { leader: { id: "n2" } } });
    expect(service.transfers).toEqual([undefined]);
  },
);

test("without a leader it is 503", async () => {
  service.failure = noLeader;
  expect(await service.request("POST", path)).toMatchObject({
    status: 503,
    json: { code: "QUORATE_NO_LEADER" },
  });
});

test.each([
  {
    reason: "inProgress",
    status: 409,
    retryable: true,
    hint: /^Wait for the other transfer/,
  },
  {
    reason: "alreadyLeader",
    status: 409,
    retryable: false,
    hint: /^Choose a voter .*n1, n2, n3/,
  },
  {
    reason: "notAVoter",
    status: 422,
    retryable: false,
    hint: /^Choose a voter .*n1, n2, n3/,
  },
  { reason: "noOtherVoter", status: 422, retryable: false, hint: /^Choose a voter/ },
])(
  "a transfer that is rejected as $reason is $status",
  async ({ reason, status, retryable, hint }) => {
    service.failure = transferRejected(reason);
    const reply = await service.request("POST", path, { body: { to: "n9" } });
    expect(reply).toMatchObject({
      status,
      json: {
        status,
        code: "QUORATE_TRANSFER_REJECTED",
        reason,
        to: "n9",
        outcome: "none",
        retryable,
      },
    });
    expect(reply.json["hint"]).toMatch(hint);
  },
);

test("a target that does not take over is 504, and the old leader is named", async () => {
  service.failure = transferAborted;
  const reply = await service.request("POST", path, { body: { to: "n2" } });
  expect(reply).toMatchObject({
    status: 504,
    json: { code: "QUORATE_TRANSFER_ABORTED", outcome: "none", leader: { id: "n1" } },
  });
  expect(reply.headers.has("retry-after")).toBe(false);
});

test("a transfer whose end nobody saw is 504 with an unknown outcome", async () => {
  service.failure = timedOut;
  expect(await service.request("POST", path)).toMatchObject({
    status: 504,
    json: {
      code: "QUORATE_PROPOSAL_TIMEOUT",
      outcome: "unknown",
      hint: expect.stringContaining("Check which node is the leader"),
    },
  });
});

test.each(["idempotency-key", "if-match", "if-none-match"])(
  "the header %s is rejected: it has no meaning here",
  async (name) => {
    const reply = await service.request("POST", path, { headers: { [name]: "*" } });
    expect(reply).toMatchObject({
      status: 400,
      json: { code: "QUORATE_REQUEST_INVALID", field: name },
    });
    expect(service.transfers).toEqual([]);
  },
);

test.each([
  { to: 7, detail: 'The "to" field must be a string containing a node ID.' },
  { to: null, detail: 'The "to" field must be a string containing a node ID.' },
  { to: "", detail: 'The "to" field must be 1 to 256 bytes long, but is 0 bytes.' },
  { to: "ü".repeat(129), detail: 'The "to" field must be 1 to 256 bytes long, but is 258 bytes.' },
])("the target $to is 400", async ({ to, detail }) => {
  const reply = await service.request("POST", path, { body: { to } });
  expect(reply).toMatchObject({
    status: 400,
    json: { code: "QUORATE_REQUEST_INVALID", field: "to", detail },
  });
  expect(service.transfers).toEqual([]);
});
