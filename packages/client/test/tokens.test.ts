// A token follows the client to the leader, but never over an unencrypted connection to another
// machine.

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { encodeFailure, encodeResult } from "@quorate/state/protocol";
import { expect, test } from "vitest";
import { connect, type ConnectOptions } from "../src/index.ts";
import { clusterIdHeader, contentType, decodeHttpRequest } from "../src/protocol/index.ts";

/**
 * Returns the result of a request to a follower whose leader is on another machine, and the
 * credentials that this leader received.
 */
async function askFollower(options: ConnectOptions): Promise<readonly unknown[]> {
  const redirect = new QuorateError({
    code: "QUORATE_NOT_LEADER",
    message: "",
    hint: "",
    retryable: true,
    details: { address: "leader:1" },
  });
  const encoded = encodeResult({ type: "ok", index: 1, term: 1, replayed: false, value: {} });
  let received: string | null = null;
  const fetch: ConnectOptions["fetch"] = (url, { headers, body: sent }) => {
    const isLeader = url.includes("//leader");
    if (isLeader) received = new Headers(headers).get("authorization");
    const request = decodeHttpRequest(sent as Uint8Array);
    const isForwarded = request.type !== "query" || request.conditions.forward;
    const body = new Uint8Array(isLeader || isForwarded ? encoded : encodeFailure(redirect));
    return Promise.resolve(
      new Response(body, {
        headers: { "content-type": contentType, [clusterIdHeader]: "5f0c2a9e41d7b386" },
      }),
    );
  };
  await using client = connect({ token: "secret", fetch, ...options });
  return [
    await client.transferLeadership().then(
      () => "ok",
      (error: unknown) => fullCodeOf(error),
    ),
    received,
  ];
}

test.each([
  [{ endpoints: ["https://follower"] }, ["ok", "Bearer secret"]],
  [{ endpoints: ["http://follower"], insecure: true }, ["ok", "Bearer secret"]],
  // The token can't be sent to the leader in plain text, so the follower has to forward.
  [{ endpoints: ["http://127.0.0.1"] }, ["ok", null]],
])("a redirect from %j ends with %j", async (options, expected) => {
  expect(await askFollower(options)).toEqual(expected);
});

test.each(["http://node", "tcp://10.0.0.1:1", "http://127.0.0.1.example"])(
  "no client has a token for %s",
  (endpoint) => {
    expect(() => connect({ endpoints: [endpoint], token: "secret" })).toThrow("isn't encrypted");
  },
);

test("the error for a malformed token does not contain it", () => {
  expect(() => connect({ endpoints: ["https://node"], token: "secret\n" })).toThrow(
    /^the token must be(?!.*secret)/,
  );
});
