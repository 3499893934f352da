// How `npm create quorate` reads its command line.

import { expect, onTestFinished, test, vi } from "vitest";
import { runCommand } from "../src/command.ts";

test("a repeated option is refused before anything is created", async () => {
  const { argv } = process;
  onTestFinished(() => void (process.argv = argv));
  process.argv = ["node", "create", "shop", "--template", "app", "--template", "sqlite"];
  const create = vi.fn<() => void>();

  await expect(runCommand(create)).rejects.toThrow("`--template` can only be given once");

  expect(create).not.toHaveBeenCalled();
});
