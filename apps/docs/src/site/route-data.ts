// Middleware that adjusts Starlight's route data before each page is rendered.
import { defineRouteMiddleware, type StarlightRouteData } from "@astrojs/starlight/route-data";
import { hasOneLanguage, pageAddress } from "./addresses.ts";

export const onRequest = defineRouteMiddleware(({ locals }) => {
  const route = locals.starlightRoute;
  if (route.entry.data.isUntranslated) {
    // Mark the page as a fallback so that Starlight shows its "not translated" notice and tells
    // screen readers that the content is in English.
    route.isFallback = true;
    route.entryMeta = { ...route.entryMeta, lang: "en" };
  }
  markListOf(route.id, route.sidebar);
  if (hasOneLanguage(route.id)) {
    route.head = route.head.filter(({ attrs }) => attrs?.["hreflang"] === undefined);
  }
});

/**
 * Highlights the parent index in the sidebar for individual error and API pages, which don't have
 * sidebar entries of their own.
 */
function markListOf(page: string, entries: StarlightRouteData["sidebar"]): void {
  const list = /^(?:zh-cn\/)?(?:errors|reference\/api)(?=\/.)/.exec(page)?.[0];
  if (list === undefined) return;
  for (const entry of entries) {
    if (entry.type === "group") markListOf(page, entry.entries);
    else entry.isCurrent = entry.href === pageAddress(list);
  }
}
