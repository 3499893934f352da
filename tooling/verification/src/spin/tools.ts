// SPIN translates a model into a C program, which does the search. So both SPIN and a C compiler
// are needed. If the system lacks them, they are unpacked from Debian's packages.

import { delimiter, join } from "node:path";
import { cacheFolder, provideProgram } from "@quorate/testkit/debian-package";
import type { Command } from "@quorate/testkit/processes";

export type Tools = {
  readonly spin: string;
  readonly compiler: Command;
  /** The variables that both programs need. */
  readonly env: NodeJS.ProcessEnv;
};

const spin = { program: "spin", path: "usr/bin/spin", packages: ["spin"] };
const gcc = {
  program: "gcc",
  path: "usr/bin/gcc",
  packages: ["gcc", "libc6-dev", "linux-libc-dev"],
};

/** Finds or unpacks the programs. Rejects with the command that installs them. */
export async function provideTools(): Promise<Tools> {
  try {
    return { spin: (await provideProgram(spin)).path, ...(await provideCompiler()) };
  } catch (cause) {
    const hint = "Debian and Ubuntu: apt-get install spin gcc libc6-dev";
    throw new Error(`spin or gcc is not installed (${hint}), and could not be downloaded`, {
      cause,
    });
  }
}

async function provideCompiler(): Promise<Omit<Tools, "spin">> {
  const tree = cacheFolder(gcc.program);
  const { path, libraries } = await provideProgram(gcc, tree);
  if (libraries === "") return { compiler: [path], env: {} };
  // The tree may contain a newer C library in /lib, which does not fit the loader of this system.
  const folders = libraries
    .split(delimiter)
    .filter((folder) => !folder.startsWith(join(tree, "lib")));
  return {
    // The program is linked statically, because the tree may also lack the shared C library.
    compiler: [path, `--sysroot=${tree}`, "-static"],
    env: {
      LD_LIBRARY_PATH: folders.join(delimiter),
      // The compiler starts the assembler and the linker by their names.
      PATH: [join(tree, "usr/bin"), process.env["PATH"]].join(delimiter),
    },
  };
}
