// Tests that every member gets a unique, human-readable display name.

import { QuorateError } from "@quorate/contracts";
import { expect, test } from "vitest";
import { DisplayNames } from "../../src/monitor/display-names.ts";

const first = "aaaa000000000001";
const second = "bbbb000000000002";

function namesOf(one: object, other: object): DisplayNames {
  const records = [
    { id: first, address: JSON.stringify(one) },
    { id: second, address: JSON.stringify(other) },
  ];
  const names = new DisplayNames();
  names.follow({ voters: [first, second], learners: [], records });
  return names;
}

test.each([
  [{ name: "a", peer: "x:1" }, { name: "b", peer: "y:1" }, "a b"],
  [{ name: "a", peer: "x:1" }, { name: "a", peer: "x:2" }, "a:1 a:2"],
  [{ name: "a", peer: "x:1" }, { name: "a", peer: "y:1" }, "a-aaaa a-bbbb"],
  [{ name: "a", peer: "x:1" }, { name: "a", peer: "x:1" }, "a-aaaa a-bbbb"],
  [{ name: "a", http: "http://x:8" }, { name: "a" }, "a:8 a-bbbb"],
  [{ name: second }, {}, `${second}-aaaa ${second}`],
  [{ name: "\u001b[2J" }, { name: 7 }, `${first} ${second}`],
])("%j and %j are displayed as %s", (one, other, expected) => {
  expect(namesOf(one, other).inText(`${first} ${second}`)).toBe(expected);
});

test("a removed member keeps its name and version, and IDs in paths aren't replaced", () => {
  const names = namesOf({ name: "a", version: "1.2.0" }, { name: "b" });
  names.follow({ voters: [second], learners: [] });
  expect(names.inText(`${first} has left /data/${first}`)).toBe(`a has left /data/${first}`);
  expect(names.versionOf(first)).toBe("1.2.0");
});

test.each(["QUORATE_COMMAND_FAILED", "QUORATE_INPUT_INVALID", "QUORATE_SQL_REJECTED"])(
  "%s errors don't replace IDs in the data they quote",
  (code) => {
    const error = new QuorateError({ code, message: `no row has the key ${first}` });
    expect(namesOf({ name: "a" }, {}).inError(error)).toBe(error);
  },
);
