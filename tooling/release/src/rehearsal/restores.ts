// Tests every way of backing up and restoring a database. Yarn Plug'n'Play patches `node:fs` with
// functions that accept fewer arguments, and the unit tests don't run in that environment.
import assert from "node:assert/strict";
import { type Command, type Place, run } from "@quorate/testkit/processes";
import { forAll } from "./checks.ts";
import { freeAddress } from "./rehearsal.ts";

const restores = {
  "from-node": ["recover", "--yes", "--data", "orders", "--into"],
  "from-snapshot": ["restore", "orders.snapshot", "--data"],
  "from-sqlite": ["restore", "orders.db", "--data"],
};

export async function runRestores(
  { exec, node }: Readonly<Record<"exec" | "node", Command>>,
  project: Place,
): Promise<void> {
  const addOrder = (variables: NodeJS.ProcessEnv, command: readonly string[] = []) => {
    const env = { ...project.env, ...variables };
    return run([...node, "out/orders.js", ...command], { ...project, env, deadlineMs: 120_000 });
  };
  const save = [...exec, "quorate", "snapshot", "save", "orders.snapshot"];
  await addOrder({ QUORATE_DATA: "orders", QUORATE_ADMIN: await freeAddress() }, save);
  await forAll(Object.entries(restores), ([data, args]) =>
    run([...exec, "quorate", ...args, data], project),
  );
  for (const data of Object.keys(restores)) {
    assert.match(await addOrder({ QUORATE_DATA: data }), /^2 orders$/m);
  }
}
