// Builds the sidebar group for the Raft course.
import { chapters } from "../story/stories.ts";
import { learnTexts } from "./texts.ts";

export function learnSidebar() {
  const { en, "zh-cn": zh } = learnTexts;
  const chinese = chapters("zh-cn");
  const items = chapters("en").map(({ number, slug, title }, at) => ({
    ...label(`${number}. ${title}`, `${number}. ${chinese[at]?.title}`),
    link: `/learn/${slug}/`,
  }));
  const overview = { ...label(en.overview, zh.overview), link: "/learn/" };
  return { ...label(en.title, zh.title), collapsed: true, items: [overview, ...items] };
}

function label(english: string, chinese: string) {
  return { label: english, translations: { "zh-CN": chinese } };
}
