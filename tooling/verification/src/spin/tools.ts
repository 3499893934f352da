// Locates SPIN and a C compiler. Both are needed because SPIN translates a model into a C program
// that performs the search. If they aren't installed, they're unpacked from Debian packages.

import { delimiter, join } from "node:path";
import { cacheFolder, provideProgram } from "@quorate/testkit/debian-package";
import type { Command } from "@quorate/testkit/processes";

export type Tools = {
  readonly spin: string;
  readonly compiler: Command;
  /** Environment variables to set when running either program. */
  readonly env: NodeJS.ProcessEnv;
};

const spin = { program: "spin", path: "usr/bin/spin", packages: ["spin"] };
const gcc = {
  program: "gcc",
  path: "usr/bin/gcc",
  packages: ["gcc", "libc6-dev", "linux-libc-dev"],
};

/** Finds or downloads SPIN and gcc. On failure, the error explains how to install them. */
export async function provideTools(): Promise<Tools> {
  try {
    return { spin: (await provideProgram(spin)).path, ...(await provideCompiler()) };
  } catch (cause) {
    const hint = "on Debian or Ubuntu, run `apt-get install spin gcc libc6-dev`";
    throw new Error(`spin or gcc isn't installed and couldn't be downloaded; ${hint}`, {
      cause,
    });
  }
}

async function provideCompiler(): Promise<Omit<Tools, "spin">> {
  const tree = cacheFolder(gcc.program);
  const { path, libraries } = await provideProgram(gcc, tree);
  if (libraries === "") return { compiler: [path], env: {} };
  // Exclude the unpacked /lib, which may contain a libc that's too new for this system's loader.
  const folders = libraries
    .split(delimiter)
    .filter((folder) => !folder.startsWith(join(tree, "lib")));
  return {
    // Link statically, because the unpacked packages may not include the shared libc.
    compiler: [path, `--sysroot=${tree}`, "-static"],
    env: {
      LD_LIBRARY_PATH: folders.join(delimiter),
      // gcc looks up the assembler and linker on the PATH.
      PATH: [join(tree, "usr/bin"), process.env["PATH"]].join(delimiter),
    },
  };
}
