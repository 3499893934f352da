// Nothing is on npm yet, so an install command on its own would only give the reader a 404.
import { expect, test } from "vitest";
import { installNotes } from "../../../src/tidy/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

const check = (text: string) => findingsIn(installNotes, { "a.md": text });

test.each([
  "npm install @quorate/raft",
  "npm install --save-dev vitest @quorate/simulator",
  "npm create quorate",
])("a page with `%s` must say how to install before the first release", (command) => {
  expect(check(command)).toEqual([expect.stringContaining("docs/install.md")]);
  expect(check(`${command}\n\nQuorate isn't on\nnpm yet.`)).toEqual([]);
});

test("a page that only installs other packages doesn't need the note", () => {
  expect(check("npm install msgpackr")).toEqual([]);
});
