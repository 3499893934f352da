// Checks that the invariants hold in every reachable state of a small cluster. The search depth
// setting determines which scopes are run.
import { byDepth } from "@quorate/repo/depth";
import { setTimeLimit } from "@quorate/repo/progress";
import { expect, test } from "vitest";
import { openCore } from "./opened-core.ts";
import { largeScopes, mediumScopes, scopeOf, smallScopes } from "./scopes.ts";
import { search } from "./search.ts";

const names = Object.keys(
  byDepth<object>({
    normal: smallScopes,
    deep: { ...smallScopes, ...mediumScopes },
    deepest: { ...smallScopes, ...mediumScopes, ...largeScopes },
  }),
);
const core = await openCore();

// The largest scope in a deep search is the longest step in any search, so give it extra time.
if (byDepth({ normal: false, deep: true, deepest: false })) setTimeLimit(30 * 60_000);

test.each(names)("the invariants hold for every ordering of events: %s", (name) => {
  const { states, serverStates, violation } = search(scopeOf(name, core));
  console.log(`${name}: ${states} states of the cluster, ${serverStates} of single servers`);
  expect(violation).toBeUndefined();
  expect(states, "a search that sees little proves little").toBeGreaterThan(1_000);
});

// These tests check the search itself rather than the core. Only a few scopes are used, because
// each test repeats one of the searches above twice.
const compared = byDepth({
  normal: ["elections"],
  deep: [
    "elections",
    "entries in one term",
    "a leader crashes",
    "figure 8",
    "a learner is promoted",
  ],
});

test.each(compared)("the state space reductions don't miss anything: %s", (name) => {
  const scope = scopeOf(name, core);
  const literal = search({ ...scope, isLiteral: true });
  const { states, views } = search(scope);
  expect(views).toBe(literal.views);
  expect(states).toBeLessThan(literal.states);
});
