// Tells Astro where the documents of the site come from.
import { docsSchema } from "@astrojs/starlight/schema";
import { defineCollection } from "astro/content/config";

export const collections = {
  docs: defineCollection({ loader: () => [], schema: docsSchema() }),
};
