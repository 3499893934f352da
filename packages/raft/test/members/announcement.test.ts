// Tests that an announcement is trimmed to fit in a single message. It has to fit, because the
// receiver won't admit any other messages from the sender until it has an announcement.
import { expect, test } from "vitest";
import { encodeJson } from "../../src/messaging/json.ts";
import {
  type Announcement,
  encodeAnnouncement,
} from "../../src/members/announcements/announcement.ts";

const routes = ["n2", "n3"].map((id) => ({ id, address: `${id}:7100` }));
const known = ["old", "new"].map((incarnation) => ({
  incarnation,
  generation: 1,
  run: 1,
  mark: 1,
}));
const lists: unknown = { routes, known };
// Encoding only trims the two lists, so the other announcement fields can be left out.
const announcement = lists as Announcement;

test.each([
  { loses: "nothing", kept: { routes, known } },
  { loses: "its last route", kept: { routes: routes.slice(0, 1), known } },
  { loses: "all routes, and then the oldest store", kept: { routes: [], known: known.slice(1) } },
])("an announcement drops $loses to fit", ({ kept }) => {
  const expected = encodeJson(kept);
  expect(encodeAnnouncement(announcement, expected.length)).toEqual(expected);
});

test("an announcement always keeps the most recent known store", () => {
  const expected = encodeJson({ routes: [], known: known.slice(1) });
  expect(encodeAnnouncement(announcement, 1)).toEqual(expected);
});
