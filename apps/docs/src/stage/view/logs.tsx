// Shows every node's log in a table, with one row per node.
import { cellOf, type LogCell, shownIndexes } from "../drawing/log-cells.ts";
import type { Texts } from "../texts.ts";
import { type Controls, momentOf } from "./controls.ts";

export function Logs(controls: Controls) {
  const moment = momentOf(controls);
  const { cluster, known, texts } = moment;
  const indexes = shownIndexes(moment);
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
          </tr>
        </thead>
        <tbody>
          {cluster.nodes.map((node) => (
            <tr key={node.id} class={node.driver === undefined ? "stopped" : undefined}>
              <th scope="row">{node.id}</th>
              {indexes.map((index) => (
                <td key={index}>
                  <Cell cell={cellOf(node, index, moment)} texts={texts} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <small>
        {texts.logLegend} {known.includes("commit") && texts.commitLegend}
      </small>
    </div>
  );
}

function Cell({ cell, texts }: { cell: LogCell | undefined; texts: Texts }) {
  if (cell === undefined) return null;
  const { text, term, isUncommitted } = cell;
  if (term === undefined) return <div class="entry snapshot">{text}</div>;
  return (
    <div class={isUncommitted ? "entry uncommitted" : "entry"} data-hue={term % 4}>
      <small aria-hidden="true">{term}</small>
      {text}
      <span class="sr-only">
        , {texts.term(term)}
        {isUncommitted && `, ${texts.uncommitted}`}
      </span>
    </div>
  );
}
