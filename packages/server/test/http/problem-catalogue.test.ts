// The table of HTTP statuses: its entries fit the interface, and codes of applications have a
// description too.

import { expect, test } from "vitest";
import {
  describeProblem,
  problemCodes,
  problemType,
} from "../../src/http/responses/problem-catalogue.ts";

test.each(problemCodes)("%s has a title, a hint and an HTTP status", (code) => {
  const { title, hint, status } = describeProblem(code);
  expect(title).toMatch(/^[A-Z].*[^.]$/);
  expect(hint).toMatch(/^[A-Z].*\.$/);
  expect(status === 307 || (status >= 400 && status < 600)).toBe(true);
});

test("an error of a package without an entry is a failure of the server", () => {
  expect(describeProblem("QUORATE_LOG_CORRUPT")).toMatchObject({ status: 500 });
});

test.each(["SOLD_OUT", "toString"])("%s, a code of an application, is a rejection", (code) => {
  expect(describeProblem(code)).toMatchObject({ status: 422, title: "The request was rejected" });
});

test("a problem type is a URI made of the code", () => {
  expect(problemType("QUORATE_NO_LEADER")).toBe("urn:quorate:error:no-leader");
});
