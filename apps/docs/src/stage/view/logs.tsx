// The logs of all nodes, one above the other, with each node's value of `x` and its timer.
import type { Node } from "../../cluster/cluster.ts";
import { commandOf, formatCommand } from "../../cluster/state-machine.ts";
import { acting, type Controls } from "./controls.ts";

/** A longer log shows only its end. */
const COLUMNS = 5;

export function Logs(controls: Controls) {
  const { player, texts } = controls;
  const { nodes } = player.cluster;
  const lastIndex = Math.max(COLUMNS, ...nodes.map(({ disk }) => disk.lastIndex));
  const indexes = Array.from({ length: COLUMNS }, (_, at) => lastIndex - COLUMNS + 1 + at);
  return (
    <div class="logs">
      <table aria-label={texts.logs}>
        <thead>
          <tr>
            <th scope="col">{texts.logs}</th>
            {indexes.map((index) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
            <th scope="col">x</th>
            <th scope="col">{texts.timer}</th>
          </tr>
        </thead>
        <tbody>
          {nodes.map((node) => (
            <tr key={node.id} class={node.driver === undefined ? "stopped" : undefined}>
              <th scope="row">{node.id}</th>
              {indexes.map((index) => (
                <td key={index}>
                  <Cell node={node} index={index} {...controls} />
                </td>
              ))}
              <td class="value">{node.driver?.service.state.x ?? "–"}</td>
              <td>
                <FireButton node={node} {...controls} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <small>{texts.logLegend}</small>
    </div>
  );
}

function Cell({ node, index, texts }: Controls & { node: Node; index: number }) {
  if (index <= node.disk.snapshot.index) {
    return <div class="entry snapshot">{texts.inSnapshot}</div>;
  }
  const entry = node.disk.entryAt(index);
  if (entry === undefined) return null;
  const command = commandOf(entry);
  const isCommitted = index <= (node.driver?.raft.status().commitIndex ?? node.commitIndexAtStop);
  return (
    <div class={isCommitted ? "entry" : "entry uncommitted"} data-hue={entry.term % 4}>
      <small aria-hidden="true">{entry.term}</small>
      {command === undefined ? texts.empty : formatCommand(command)}
      <span class="sr-only">
        , {texts.term(entry.term)}
        {isCommitted ? "" : `, ${texts.uncommitted}`}
      </span>
    </div>
  );
}

function FireButton({ node: { id, driver }, ...controls }: Controls & { node: Node }) {
  const { texts } = controls;
  return (
    <button
      type="button"
      aria-label={texts.fireTimer(id)}
      disabled={driver === undefined}
      onClick={acting(controls, { type: "fire", id })}
    >
      {texts.fire}
    </button>
  );
}
