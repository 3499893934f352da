// Nothing is on npm yet, so an install command on its own would only give the reader a 404.
import { expect, test } from "vitest";
import { installNotes } from "../../../src/tidy/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

const check = (text: string) => findingsIn(installNotes, { "a.md": text });

test.each([
  "npm install @quorate/raft",
  "npm install --save-dev vitest @quorate/simulator",
  "npm create quorate",
])("a page with `%s` must link to the install guide", (command) => {
  expect(check(command)).toEqual([expect.stringContaining("docs/install.md")]);
  expect(check(`${command}\n\nSee the [install guide](../install.md#steps).`)).toEqual([]);
});

test("saying that Quorate isn't on npm doesn't replace the link", () => {
  expect(check("npm install quorate\n\nQuorate isn't on npm yet.")).toHaveLength(1);
});

test("a page that only installs other packages doesn't need the link", () => {
  expect(check("npm install msgpackr")).toEqual([]);
});
