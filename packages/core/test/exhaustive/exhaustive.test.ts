// The invariants hold in every reachable state of small clusters. CI=true adds the medium scopes.
// QUORATE_EXHAUSTIVE=1 adds the large scopes, which take minutes.
import { expect, test } from "vitest";
import { openCore } from "./opened-core.ts";
import { largeScopes, mediumScopes, scopeOf, smallScopes } from "./scopes.ts";
import { search } from "./search.ts";

const isThorough = process.env["QUORATE_EXHAUSTIVE"] !== undefined;
const names = Object.keys({
  ...smallScopes,
  ...((isThorough || process.env["CI"] === "true") && mediumScopes),
  ...(isThorough && largeScopes),
});
const core = await openCore();

test.each(names)("every order of events keeps the invariants: %s", (name) => {
  const { states, serverStates, violation } = search(scopeOf(name, core));
  console.log(`${name}: ${states} states of the cluster, ${serverStates} of single servers`);
  expect(violation).toBeUndefined();
  expect(states, "a search that sees little proves little").toBeGreaterThan(1_000);
});

test.each([
  "elections",
  "entries in one term",
  "a leader crashes",
  "figure 8",
  "a learner is promoted",
])("the short cuts of the search miss nothing: %s", (name) => {
  const scope = scopeOf(name, core);
  const literal = search({ ...scope, isLiteral: true });
  const { states, views } = search(scope);
  expect(views).toBe(literal.views);
  expect(states).toBeLessThan(literal.states);
});
