// Builds the sidebar group for the reference pages.
import { referenceTitle, sections, type Translated } from "./sections.ts";

const overview = { path: "reference", title: { en: "Overview", "zh-cn": "概览" } };

export const referenceSidebar = {
  ...label(referenceTitle),
  collapsed: true,
  items: [overview, ...Object.values(sections)].map(({ path, title }) => ({
    ...label(title),
    link: `/${path}/`,
  })),
};

function label(title: Translated) {
  return { label: title.en, translations: { "zh-CN": title["zh-cn"] } };
}
