// The client panel, which has buttons for sending calls and shows the most recent results.
import { useState } from "preact/hooks";
import type { Call, Request } from "../../cluster/call.ts";
import type { Moment } from "../drawing/moment.ts";
import { describeRequest, describeResult } from "../drawing/words.ts";
import { acting, type Controls, momentOf } from "./controls.ts";

const SHOWN_CALLS = 3;

export function Client(controls: Controls) {
  const { player, texts } = controls;
  const { calls, nodes, defaultTarget } = player.cluster;
  const moment = momentOf(controls);
  const [choice, setChoice] = useState("");
  // The selected node may no longer exist if it was chosen in a scene with a larger cluster.
  const chosen = nodes.find(({ id }) => id === choice);
  const to = chosen?.id ?? defaultTarget;
  const last = calls.at(-1);
  const retryTo = last?.result.kind === "redirected" ? last.result.leaderId : to;
  return (
    <div class="client" role="group" aria-label={texts.client}>
      <label>
        <b>{texts.client}</b> {texts.sendTo}{" "}
        <select value={chosen?.id ?? ""} onChange={(event) => setChoice(event.currentTarget.value)}>
          <option value="">{moment.known.includes("leader") ? texts.theLeader : "–"}</option>
          {nodes.map(({ id }) => (
            <option key={id}>{id}</option>
          ))}
        </select>
      </label>
      <div class="buttons">
        {offeredRequests(moment).map((request, at) => (
          <button key={at} type="button" onClick={acting(controls, { type: "call", to, request })}>
            {describeRequest(request, moment)}
          </button>
        ))}
        {moment.known.includes("Retry") && (
          <button
            type="button"
            disabled={last === undefined}
            onClick={acting(controls, { type: "retry", to: retryTo })}
          >
            {texts.retry}
          </button>
        )}
      </div>
      <ol>
        {calls.slice(-SHOWN_CALLS).map(({ id, to: node, request, result }, at) => (
          <li key={at} data-result={result.kind}>
            #{id} {describeRequest(request, moment)} → {node}:{" "}
            <b>{describeResult(result, moment)}</b>
          </li>
        ))}
      </ol>
    </div>
  );
}

/**
 * Returns the next write to offer. Its value changes each time, so entries are easy to tell apart.
 */
export function writeAfter(calls: readonly Call[]): Request {
  return { kind: "write", operator: "=", operand: ((3 + 4 * calls.length) % 9) + 1 };
}

function offeredRequests({ cluster, known }: Moment): readonly Request[] {
  const requests: Request[] = [writeAfter(cluster.calls), { kind: "read" }];
  if (known.includes("stale read")) requests.push({ kind: "stale read" });
  if (known.includes("Retry")) requests.push({ kind: "write", operator: "+=", operand: 1 });
  return requests;
}
