// While a token is replaced, some nodes accept the new token and others do not.

import { expect, test } from "vitest";
import { run } from "../support/run.ts";

const rejecting = {
  handle: () => Response.json({ code: "QUORATE_UNAUTHENTICATED" }, { status: 401 }),
};
const accepting = { handle: () => Response.json({ term: 1, members: [] }) };

test.each(["members list", "members remove n3"])(
  "%s continues at the next node if the first rejects the token",
  async (line) => {
    const ended = await run(line.split(" "), { "n1:1": rejecting, "n2:1": accepting });
    expect(ended).toMatchObject({ exitCode: 0, stderr: "" });
  },
);

test("a token that all nodes reject ends the command at once", async () => {
  const argv = ["members", "list", "--timeout-ms", "600000"];
  const { stderr } = await run(argv, { "n1:1": rejecting, "n2:1": rejecting });
  expect(stderr).toContain("QUORATE_UNAUTHENTICATED");
});
