// Builds the sidebar group for the reference, which has both handwritten and generated pages.
import { referencePages } from "./pages.ts";
import { referenceTitle, type Translated } from "./sections.ts";

const overview = { path: "reference", title: { en: "Overview", "zh-cn": "概览" } };

export const referenceSidebar = {
  ...label(referenceTitle),
  collapsed: true,
  items: [overview, ...referencePages()].map(({ path, title }) => ({
    ...label(title),
    link: `/${path}/`,
  })),
};

function label(title: Translated) {
  return { label: title.en, translations: { "zh-CN": title["zh-cn"] } };
}
