// Links to the other nodes' dashboards, for when the node that served this one stops responding.

import type { JSX } from "preact";
import { formatId } from "../format.ts";
import { translated } from "../language.ts";
import type { Picture } from "../picture.ts";

const texts = translated(
  { tryAnother: "Try another node:", open: (id: string) => `Open ${id}` },
  { tryAnother: "请尝试其他节点：", open: (id) => `打开 ${id}` },
);

export function OtherNodes({ picture }: { readonly picture: Picture }): JSX.Element | null {
  const others = picture.members.filter(({ url = "" }) => /^https?:/.test(url));
  const reachable = others.filter(({ role }) => role !== "away");
  // If this node couldn't reach anyone, it was probably the one at fault.
  const offered = reachable.length > 0 ? reachable : others;
  if (offered.length === 0) return null;
  return (
    <span class="row">
      {texts().tryAnother}
      {offered.map(({ id, url = "" }) => (
        <a key={id} href={url + location.hash}>
          {texts().open(formatId(id))}
        </a>
      ))}
    </span>
  );
}
