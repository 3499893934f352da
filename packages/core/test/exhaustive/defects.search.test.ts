// Checks that the exhaustive search can actually find bugs. For each injected bug, the search must
// report the invariant that the bug violates.
import { describe, expect, test } from "vitest";
import { defects } from "./defects.ts";
import { openCore } from "./opened-core.ts";
import { scopeOf } from "./scopes.ts";
import { search } from "./search.ts";

describe("the search catches a server that", () => {
  test.each(defects)("$says", async ({ name, scope, breaks }) => {
    const core = await openCore(name);
    const { violation } = search(scopeOf(scope, core));
    expect(violation?.invariant).toMatch(new RegExp(`^${breaks}`));
  });
});
