// Every bundle of the command includes the licences of the libraries in it.

import { fileURLToPath } from "node:url";
import { build, type Plugin } from "rolldown";
import { expect, test } from "vitest";
import bundles from "../rolldown.config.ts";

test.each(bundles.map((bundle, at) => ({ ...bundle, at })))(
  "a library in bundle $at brings its licence",
  async (bundle) => {
    // Other plugins would change the folder dist.
    const plugins = (bundle.plugins as Plugin[]).filter(({ name }) => name === "licences");
    const { output } = await build({
      input: fileURLToPath(import.meta.resolve("valibot")),
      plugins,
      write: false,
    });
    expect(output.filter(({ type }) => type === "asset")).toMatchObject([
      { source: expect.stringMatching(/^## valibot\s+MIT License/) },
    ]);
  },
);
