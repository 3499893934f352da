// Translates the text that the demo sends: button labels, fault descriptions and the title. The
// demo only sends English because it prints the same text to the terminal.

import { language } from "../language.ts";
import type { Picture } from "../picture.ts";

/** Patterns are tried in order, and the first match wins. */
const chinese: readonly (readonly [RegExp, string])[] = [
  [/^Kill$/, "终止"],
  [/^Pause$/, "暂停"],
  [/^Cut off$/, "隔离"],
  [/^Cut\b/, "切断"],
  [/^Lossy$/, "丢包"],
  [/^Slow$/, "延迟"],
  [/^Repair$/, "修复"],
  [/^Restart\b/, "重启"],
  [/^Resume\b/, "恢复"],
  [/^Split off a minority$/, "分隔出少数派"],
  [/^Bad network$/, "恶化网络"],
  [/^Good network$/, "恢复网络"],
  [/^Heal all cuts$/, "修复所有断线"],
  [/^Stop and check all writes$/, "停止并验证所有写入"],
  [/\bkilled$/, "被终止"],
  [/\bpaused$/, "被暂停"],
  [/\bresumed$/, "已恢复"],
  [/\brestarted$/, "已重启"],
  [/\bcut off$/, "被隔离"],
  [/\bsplit off$/, "被分隔"],
  [/\bcut$/, "已切断"],
  [/\blossy$/, "丢包"],
  [/\bslow$/, "延迟"],
  [/\brepaired$/, "已修复"],
  [/^all cuts healed$/, "所有断线已修复"],
  [/^network is good$/, "网络已恢复"],
  [/^network is bad$/, "网络已恶化"],
  [/^(\d+) nodes?, (\S+), (\S+) storage$/, "$1 个节点，传输 $2，存储 $3"],
  [/^2 nodes and a witness, (\S+), (\S+) storage$/, "2 个节点和 1 个见证者，传输 $1，存储 $2"],
];

/** Translates the demo's text in `picture` into the dashboard's current language. */
export function withTranslatedPhrases(picture: Picture): Picture {
  const { demo, title, links, elections } = picture;
  if (demo === undefined || language.get() === "en") return picture;
  const withLabel = <Item extends { readonly label: string }>(item: Item): Item => ({
    ...item,
    label: translate(item.label),
  });
  return {
    ...picture,
    title: translate(title),
    links: links.map(withLabel),
    elections: elections.map(({ incidents = [], ...election }) => ({
      ...election,
      incidents: incidents.map((incident) => ({ ...incident, text: translate(incident.text) })),
    })),
    demo: { ...demo, actions: demo.actions.map(withLabel) },
  };
}

function translate(phrase: string): string {
  const entry = chinese.find(([pattern]) => pattern.test(phrase));
  return entry === undefined ? phrase : phrase.replace(...entry).replace(" and ", "、");
}
