// Tests the laws of the codec suite that concern state. `plainCodec` keeps none, and each mistake
// adds state to it.

import type { Codec, Envelope } from "@quorate/contracts";
import { type CodecFormat, createCodec } from "@quorate/contracts/adapter-kit";
import { expect, test } from "vitest";
import { mapBytes } from "../src/codec/sample-envelopes.ts";
import { codecConformance, plainCodec } from "../src/index.ts";
import { brokenLaws, collectLaws, failureOf, type Laws } from "./suite-runner.ts";

type Functions = Partial<Pick<CodecFormat, "write" | "read">>;

const plain = plainCodec();

/** `plainCodec` has no limit and no validation of its own, so `createCodec` adds them. */
function lawsOf(newFunctions: () => Functions): Laws {
  const create = (options: { maxBytes?: number }): Codec => {
    const { write = (one) => plain.encode(one), read = (one) => plain.decode(one) } =
      newFunctions();
    return createCodec({ name: "plain", version: 1, write, read }, options);
  };
  return collectLaws((framework) =>
    codecConformance(framework, {
      name: "plain",
      makeCodec: () => create({}),
      makeLimited: (maxBytes) => create({ maxBytes }),
      runs: 50,
    }),
  );
}

function withTable(names: string[]): Functions {
  return {
    write(envelope) {
      if (!names.includes(envelope.clusterName)) names.push(envelope.clusterName);
      return plain.encode({ ...envelope, clusterName: `${names.indexOf(envelope.clusterName)}` });
    },
    read(bytes) {
      const envelope = plain.decode(bytes);
      return { ...envelope, clusterName: names[Number(envelope.clusterName)] };
    },
  };
}

function sendingOnlyChanges(): Functions {
  let sent = "";
  let received = "";
  return {
    write(envelope) {
      const clusterName = envelope.clusterName === sent ? "" : envelope.clusterName;
      sent = envelope.clusterName;
      return plain.encode({ ...envelope, clusterName });
    },
    read(bytes) {
      const envelope = plain.decode(bytes);
      received = envelope.clusterName || received;
      return { ...envelope, clusterName: received };
    },
  };
}

function stuckAfterGarbage(): Functions {
  let isReading = false;
  return {
    read(bytes) {
      if (isReading) throw new Error("the previous message has not ended");
      isReading = true;
      const envelope = plain.decode(bytes);
      isReading = false;
      return envelope;
    },
  };
}

function decodingIntoOneBuffer(): Functions {
  const scratch = new Uint8Array(2 ** 20);
  return {
    read(bytes) {
      scratch.set(bytes);
      return plain.decode(scratch.subarray(0, bytes.length));
    },
  };
}

function cachingByInput(): Functions {
  const cache = new WeakMap<Uint8Array, Envelope>();
  return {
    read(bytes) {
      const envelope = cache.get(bytes) ?? mapBytes(plain.decode(bytes), (data) => data.slice());
      cache.set(bytes, envelope);
      return envelope;
    },
  };
}

const namesOfModule: string[] = [];
const noState = "Rule violated: every message must be decodable on its own";

test("plainCodec passes the codec suite", async () => {
  expect(await brokenLaws(lawsOf(() => ({})))).toEqual([]);
});

test.each([
  {
    mistake: () => withTable([]),
    law: "messages can be decoded by another instance",
    rule: noState,
  },
  {
    mistake: () => withTable(namesOfModule),
    law: "includes IDs and data in every message instead of using a shared table",
    rule: noState,
  },
  {
    mistake: sendingOnlyChanges,
    law: "messages can be decoded by a new instance that missed all earlier messages",
    rule: noState,
  },
  {
    mistake: sendingOnlyChanges,
    law: "tolerates dropped, duplicated and reordered messages",
    rule: noState,
  },
  {
    mistake: sendingOnlyChanges,
    law: "a single instance can talk to several peers while nodes restart",
    rule: noState,
  },
  {
    mistake: sendingOnlyChanges,
    law: "encodes a valid message after rejecting an oversized one",
    rule: noState,
  },
  {
    mistake: stuckAfterGarbage,
    law: "decodes a valid message after receiving garbage",
    rule: noState,
  },
  {
    mistake: decodingIntoOneBuffer,
    law: "doesn't modify envelopes that it has already decoded",
    rule: "Rule violated: a codec must not modify its input",
  },
  {
    mistake: cachingByInput,
    law: "decodes successive messages from a reused buffer",
    rule: "Rule violated: a codec must accept any view into a buffer",
  },
])("a codec with state fails the test: $law", async ({ mistake, law, rule }) => {
  expect(await failureOf(lawsOf(mistake), law)).toContain(rule);
});
