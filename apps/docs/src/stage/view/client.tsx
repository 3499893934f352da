// The client: buttons that send calls, and the results of the latest calls.
import { useState } from "preact/hooks";
import type { Call, Result, Request } from "../../cluster/call.ts";
import { formatCommand } from "../../cluster/state-machine.ts";
import type { Texts } from "../texts.ts";
import { acting, type Controls } from "./controls.ts";

const SHOWN_CALLS = 3;

export function Client(controls: Controls) {
  const { player, texts } = controls;
  const { calls, nodes, leader } = player.cluster;
  const [choice, setChoice] = useState("");
  // The choice may be from a scene with more nodes.
  const chosen = nodes.find(({ id }) => id === choice);
  const running = nodes.find(({ driver }) => driver !== undefined);
  const to = (chosen ?? leader ?? running)?.id ?? "s1";
  const last = calls.at(-1);
  const retryTo = last?.result.kind === "redirected" ? last.result.leaderId : to;
  return (
    <div class="client" role="group" aria-label={texts.client}>
      <label>
        <b>{texts.client}</b> {texts.sendTo}{" "}
        <select value={chosen?.id ?? ""} onChange={(event) => setChoice(event.currentTarget.value)}>
          <option value="">{texts.theLeader}</option>
          {nodes.map(({ id }) => (
            <option key={id}>{id}</option>
          ))}
        </select>
      </label>
      <div class="buttons">
        {requestsAfter(calls).map((request, at) => (
          <button key={at} type="button" onClick={acting(controls, { type: "call", to, request })}>
            {describeRequest(request, texts)}
          </button>
        ))}
        <button
          type="button"
          disabled={last === undefined}
          onClick={acting(controls, { type: "retry", to: retryTo })}
        >
          {texts.retry}
        </button>
      </div>
      <ol>
        {calls.slice(-SHOWN_CALLS).map(({ id, to: node, request, result }, at) => (
          <li key={at} data-result={result.kind}>
            #{id} {describeRequest(request, texts)} → {node}: <b>{describeResult(result, texts)}</b>
          </li>
        ))}
      </ol>
    </div>
  );
}

/** The offered write has another value after each call, so that entries can be told apart. */
function requestsAfter(calls: readonly Call[]): readonly Request[] {
  return [
    { kind: "write", operator: "=", operand: ((3 + 4 * calls.length) % 9) + 1 },
    { kind: "write", operator: "+=", operand: 1 },
    { kind: "read" },
    { kind: "stale read" },
  ];
}

function describeRequest(request: Request, texts: Texts): string {
  return request.kind === "write" ? formatCommand(request) : texts[request.kind];
}

function describeResult(result: Result, texts: Texts): string {
  if (result.kind === "ok") return texts.ok(result.x, result.index);
  if (result.kind === "redirected") return texts.redirected(result.leaderId);
  return texts.results[result.kind];
}
