// Chinese UI strings that Starlight doesn't provide, or that we want to override.

export const chineseLabels = {
  id: "zh-CN",
  "i18n.untranslatedContent": "本页暂无中文版，以下是英文原文。",
  "pagefind.clear_search": "清除",
  "pagefind.load_more": "显示更多结果",
  "pagefind.search_label": "搜索本站",
  "pagefind.searching": "正在搜索“[SEARCH_TERM]”…",
  "pagefind.zero_results": "没有找到“[SEARCH_TERM]”",
  "pagefind.one_result": "“[SEARCH_TERM]”有 [COUNT] 条结果",
  "pagefind.many_results": "“[SEARCH_TERM]”有 [COUNT] 条结果",
};
