// The logs of all nodes as a table, with a row for each node and a column for each index. A cell
// shows the term of its entry as a number and a colour. The cell is filled once the node's commit
// index covers the entry, and gets a dot once the entry is applied.

import type { NodeView } from "@quorate/simulator";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { PageProps } from "../playground.ts";
import { titleOf } from "../run/narrate.ts";

/** How many of the latest indexes are shown. */
const COLUMNS = 24;

/** The logs of all nodes in the step that is shown. */
export function LogGrid({ playground }: PageProps): JSX.Element {
  const nodes = playground.step?.nodes ?? [];
  const lastIndex = Math.max(0, ...nodes.map(({ log }) => log.lastIndex));
  const firstIndex = Math.max(1, lastIndex - COLUMNS + 1);
  const indexes = Array.from(
    { length: lastIndex - firstIndex + 1 },
    (_, offset) => firstIndex + offset,
  );
  const table = useRef<HTMLDivElement>(null);
  // If the table is too wide, scroll to the latest entries.
  useEffect(() => table.current?.scrollTo({ left: table.current.scrollWidth }), [lastIndex]);
  return (
    <section class="grid" aria-label="Nodes and logs">
      <h3>Nodes and logs</h3>
      <div class="scroll" tabIndex={0} ref={table}>
        <table>
          <thead>
            <tr>
              <th scope="col">Node</th>
              <th scope="col">Role</th>
              <th scope="col">Term</th>
              <th scope="col">Voted for</th>
              <th scope="col">Committed</th>
              {indexes.map((index) => (
                <th key={index} scope="col" class="index">
                  {index}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {nodes.map((node) => (
              <tr key={node.id} class={node.condition}>
                <th scope="row">{node.id}</th>
                <td>{titleOf(node)}</td>
                <td>{node.term}</td>
                <td>{node.votedFor ?? "–"}</td>
                <td>{node.status?.commitIndex ?? "–"}</td>
                {indexes.map((index) => (
                  <td key={index}>{entryAt(node, index)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p class="legend">
        <Sample kind="committed" /> entry of term 2 that is committed on this node{" "}
        <Sample kind="" /> not known to be committed <Sample kind="committed applied" /> with a dot:
        applied <Sample kind="snapshot" /> in a snapshot
      </p>
    </section>
  );
}

function Sample({ kind }: { readonly kind: string }): JSX.Element {
  return (
    <span class={`entry ${kind}`} aria-hidden="true">
      {kind !== "snapshot" && 2}
    </span>
  );
}

function entryAt({ log, status }: NodeView, index: number): JSX.Element | undefined {
  if (index <= log.base.index) {
    return (
      <span class="entry snapshot" title={`${index}: in a snapshot`}>
        <span class="unseen">in a snapshot</span>
      </span>
    );
  }
  const term = log.termRuns.findLast(({ firstIndex }) => firstIndex <= index)?.term;
  if (index > log.lastIndex || term === undefined) return undefined;
  const isCommitted = index <= (status?.commitIndex ?? 0);
  const isApplied = index <= (status?.lastApplied ?? 0);
  const commitState = isCommitted ? "committed" : "not known to be committed";
  const state = isApplied ? `${commitState}, applied` : commitState;
  const kind = `entry${isCommitted ? " committed" : ""}${isApplied ? " applied" : ""}`;
  // Each term turns the hue by the golden angle, so that consecutive terms get distinct colours.
  const hue = (200 + term * 137.5) % 360;
  const colour = `light-dark(oklch(0.82 0.09 ${hue}), oklch(0.45 0.08 ${hue}))`;
  return (
    <span
      class={kind}
      style={{ "--term": colour }}
      title={`entry ${index} of term ${term}: ${state}`}
    >
      {term}
      <span class="unseen">, {state}</span>
    </span>
  );
}
