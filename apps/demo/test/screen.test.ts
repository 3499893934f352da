// The display in the terminal. Its height must be constant, so that each update covers the previous
// update.
import { stripVTControlCharacters } from "node:util";
import { expect, test } from "vitest";
import { linesOf, type Picture } from "../src/screen.ts";

const status = { role: "leader", term: 3, commitIndex: 41, lastApplied: 40 };

const picture: Picture = {
  title: "quorate demo",
  rows: [
    { id: "n1", url: "http://127.0.0.1:1", condition: "running" },
    { id: "n2", url: "http://127.0.0.1:2", condition: "down" },
  ],
  statuses: new Map([["n1", status]]),
  acknowledged: 12,
  perSecond: 6,
  inFlight: 2,
  events: ["first", "second"],
  keys: "q quit",
  page: "http://127.0.0.1:4711/?token=abc",
};

test("shows each node with its role, term and indexes, and a dead one as down", () => {
  const lines = linesOf(picture).map((line) => stripVTControlCharacters(line));
  expect(lines[3]).toMatch(/n1 +LEADER +3 +41 +40 +http:\/\/127\.0\.0\.1:1/);
  expect(lines[4]).toMatch(/n2 +down +- +- +- /);
});

test("shows the address of the page", () => {
  expect(linesOf(picture)).toContain("Dashboard  http://127.0.0.1:4711/?token=abc");
});

test("breaks the explanation of an election on a narrow terminal", () => {
  const lines = linesOf(
    { ...picture, events: ["why: n3 asked n1 and n2; n1 voted for n3; none was lost"] },
    45,
  );
  expect(lines.slice(-8, -6).map((line) => line.trim())).toEqual([
    "why: n3 asked n1 and n2; n1 voted for n3;",
    "none was lost",
  ]);
});

test.each([
  ["n2 runs alone:", "an acknowledged write is on one disk"],
  ["n1 has no leader.", "It waits for n2, which ran alone"],
])("breaks a long event after %j", (first, second) => {
  const time = "12:34:56.789  ";
  const lines = linesOf({ ...picture, events: [`${time}${first} ${second}`] }, 60);
  expect(lines.slice(-8, -6).map((line) => line.trim())).toEqual([time + first, second]);
});

test("has the same height with few and with many events, and shows the latest", () => {
  const many = { ...picture, events: Array.from({ length: 50 }, (_, each) => `event ${each}`) };
  expect(linesOf(many)).toHaveLength(linesOf(picture).length);
  expect(linesOf(many).at(-1)).toBe("event 49");
});
