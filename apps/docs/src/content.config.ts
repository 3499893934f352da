// Defines the site's Astro content collections.
import { docsSchema, i18nSchema } from "@astrojs/starlight/schema";
import { defineCollection } from "astro/content/config";
import { z } from "astro/zod";
import { documentLoader } from "./documents/loader.ts";
import { chineseLabels } from "./site/chinese-labels.ts";

const extend = z.object({
  /** True for a page on the Chinese site that falls back to the English text. */
  isUntranslated: z.boolean().default(false),
  /** The repository files that the page links to. */
  linked: z.array(z.object({ kind: z.string(), path: z.string() })).default([]),
});

export const collections = {
  docs: defineCollection({ loader: documentLoader, schema: docsSchema({ extend }) }),
  i18n: defineCollection({ loader: () => [chineseLabels], schema: i18nSchema() }),
};
