// The Locks tab, which lists every held lock with its holder and wait queue.

import type { JSX } from "preact";
import { formatDuration, formatNumber } from "../../format.ts";
import { translated } from "../../language.ts";
import { nameOf } from "../requests.ts";
import { type DefinitionProps, Listing } from "./listing.tsx";
import { tabTexts } from "./tabs.tsx";

/** The result of the `list` query in `@quorate/locks`. */
type LockPage = { readonly locks: readonly Lock[]; readonly next?: string };
type Lock = {
  readonly name: string;
  readonly owner: string;
  readonly token?: number;
  readonly remainingMs: number;
  readonly isRevoked: boolean;
  readonly waiting: readonly string[];
};

const MAX_SHOWN_WAITERS = 10;

const texts = translated(
  {
    columns: ["Lock", "Holder", "Fencing token", "Expires in", "Queue"],
    empty: "No locks are held.",
    revoked: "revoked",
    noToken: "not collected yet",
    more: (count: number) => `and ${formatNumber(count)} more`,
  },
  {
    columns: ["锁", "持有者", "防护令牌", "租约剩余", "等待队列"],
    empty: "当前没有被持有的锁。",
    revoked: "已撤销",
    noToken: "尚未领取",
    more: (count) => `另有 ${formatNumber(count)} 个`,
  },
);

export function Locks({ definition, isCurrent }: DefinitionProps): JSX.Element {
  return (
    <Listing<LockPage>
      query={`${encodeURIComponent(definition)}/list`}
      input={{ limit: 50 }}
      label={tabTexts().locks}
      columns={texts().columns}
      rowsOf={({ locks }) => locks.map(cellsOf)}
      empty={texts().empty}
      isCurrent={isCurrent}
    />
  );
}

function cellsOf({ name, owner, token, remainingMs, isRevoked, waiting }: Lock) {
  return [
    <code key="name">{name}</code>,
    <>
      {nameOf(owner)} {isRevoked && <b class="bad">{texts().revoked}</b>}
    </>,
    token ?? texts().noToken,
    formatDuration(remainingMs),
    waiting.length > 0 && <Queue owners={waiting} />,
  ];
}

function Queue({ owners }: { readonly owners: readonly string[] }): JSX.Element {
  const omitted = owners.length - MAX_SHOWN_WAITERS;
  return (
    <>
      <ol>
        {owners.slice(0, MAX_SHOWN_WAITERS).map((owner, position) => (
          <li key={position}>{nameOf(owner)}</li>
        ))}
      </ol>
      {omitted > 0 && <small>{texts().more(omitted)}</small>}
    </>
  );
}
