// The offline commands without their optional peer `@quorate/sqlite`.

import { existsSync } from "node:fs";
import { registerHooks } from "node:module";
import { state } from "@quorate/sqlite/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { start } from "quorate";
import { afterAll, expect, it } from "vitest";
import { quorate } from "./commands.ts";
import { CREATE, newPath, open } from "./restores.ts";

const hooks = registerHooks({
  resolve(specifier, context, next) {
    const isPeer = specifier === "@quorate/sqlite/offline/internal";
    return next(isPeer ? "@quorate/missing" : specifier, context);
  },
});
afterAll(() => hooks.deregister());

const commands = ["verify", "recover", "restore"] as const;
const newPaths = () => ({ data: newPath(), archive: temporaryDirectory(), target: newPath() });
const argumentsOf = ({ data, archive, target }: ReturnType<typeof newPaths>) => ({
  verify: ["log", "verify", data],
  recover: ["recover", "--data", data, "--into", target, "--yes"],
  restore: ["restore", archive, "--data", target],
});

it.each(commands)("%s names the package for a database, and writes nothing", async (command) => {
  const paths = newPaths();
  const db = await open({ data: paths.data, archive: paths.archive });
  await db.migrate([CREATE]);
  await db.close();

  const { exitCode, stderr } = await quorate(argumentsOf(paths)[command]);

  expect(stderr).toContain("install @quorate/sqlite");
  expect(exitCode).toBe(1);
  expect(existsSync(paths.target)).toBe(false);
});

it.each(commands)("%s does not need the package for tables", async (command) => {
  const paths = newPaths();
  const node = await start({ data: paths.data, archive: paths.archive, archiveKey: "none", state });
  await node.call.notes.set({ key: "motto", text: "Drink more" });
  await node.takeSnapshot();
  await node.close();

  expect(await quorate(argumentsOf(paths)[command])).toMatchObject({ exitCode: 0 });
});
