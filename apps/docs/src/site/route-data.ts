// Adjusts what Starlight knows about a page, before it renders the page.
import { defineRouteMiddleware, type StarlightRouteData } from "@astrojs/starlight/route-data";
import { hasOneLanguage, pageAddress } from "./addresses.ts";

export const onRequest = defineRouteMiddleware(({ locals }) => {
  const route = locals.starlightRoute;
  if (route.entry.data.isUntranslated) {
    // Starlight then shows its notice, and tells screen readers that the text is English.
    route.isFallback = true;
    route.entryMeta = { ...route.entryMeta, lang: "en" };
  }
  markListOf(route.id, route.sidebar);
  if (hasOneLanguage(route.id)) {
    route.head = route.head.filter(({ attrs }) => attrs?.["hreflang"] === undefined);
  }
});

/** The sidebar omits single errors and APIs. On their pages, it marks the page that lists them. */
function markListOf(page: string, entries: StarlightRouteData["sidebar"]): void {
  const list = /^(?:zh-cn\/)?(?:errors|reference\/api)(?=\/.)/.exec(page)?.[0];
  if (list === undefined) return;
  for (const entry of entries) {
    if (entry.type === "group") markListOf(page, entry.entries);
    else entry.isCurrent = entry.href === pageAddress(list);
  }
}
