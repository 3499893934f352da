// Adjusts what Starlight knows about a page, before it renders the page.
import { defineRouteMiddleware } from "@astrojs/starlight/route-data";
import { hasOneLanguage } from "./addresses.ts";

export const onRequest = defineRouteMiddleware(({ locals }) => {
  const route = locals.starlightRoute;
  if (route.entry.data.isUntranslated) {
    // Starlight then shows its notice, and tells screen readers that the text is English.
    route.isFallback = true;
    route.entryMeta = { ...route.entryMeta, lang: "en" };
  }
  if (hasOneLanguage(route.id)) {
    route.head = route.head.filter(({ attrs }) => attrs?.["hreflang"] === undefined);
  }
});
