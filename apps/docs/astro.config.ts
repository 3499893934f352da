// Astro config for the docs site. The output is a directory of static files that doesn't load
// anything from third-party hosts.
import starlight from "@astrojs/starlight";
import { defineConfig, passthroughImageService } from "astro/config";
import { guidesSidebar, packagesSidebar, projectSidebar } from "./src/documents/sidebar.ts";
import { learnSidebar } from "./src/learn/sidebar.ts";
import { referenceSidebar } from "./src/reference/sidebar.ts";

/** The site's public URL, including its base path, such as https://example.org/quorate. */
const home = URL.parse(process.env["SITE_URL"] ?? "");

/** The "quorate-source" condition resolves workspace packages to their TypeScript sources. */
const conditions = ["quorate-source", "module", "development|production"];
const onServer = { resolve: { conditions: [...conditions, "node"], noExternal: [/^@quorate\//] } };

export default defineConfig({
  ...(home === null ? {} : { site: home.origin, base: home.pathname }),
  trailingSlash: "always",
  server: { port: 7420 },
  image: { service: passthroughImageService() },
  devToolbar: { enabled: false },
  // By default, Starlight adds a script to every page that prefetches links on hover.
  prefetch: false,
  integrations: [
    starlight({
      title: "Quorate",
      locales: {
        root: { label: "English", lang: "en" },
        "zh-cn": { label: "简体中文", lang: "zh-CN" },
      },
      customCss: ["./src/site/theme.css"],
      components: {
        Header: "./src/site/Header.astro",
        Hero: "./src/site/Hero.astro",
        FallbackContentNotice: "./src/site/FallbackContentNotice.astro",
      },
      expressiveCode: {
        defaultProps: {
          frame: "none",
          wrap: true,
          hangingIndent: 4,
          // Program output scrolls instead, because wrapping would scramble its columns.
          overridesByLang: { text: { wrap: false } },
        },
        styleOverrides: { borderRadius: "0.4rem", codeFontSize: "0.8125rem" },
      },
      // Index hyphens so that searching for `--data` doesn't match every page that mentions "data".
      pagefind: { index: { includeCharacters: "-" } },
      routeMiddleware: "./src/site/route-data.ts",
      sidebar: [
        learnSidebar(),
        guidesSidebar(),
        referenceSidebar,
        packagesSidebar(),
        projectSidebar(),
      ],
    }),
  ],
  vite: {
    resolve: { dedupe: ["preact"] },
    environments: {
      client: { resolve: { conditions: [...conditions, "browser"] } },
      ssr: onServer,
      prerender: onServer,
      astro: onServer,
    },
    oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  },
});
