// Writes the events of a node to the log, each with its level.

import type { NodeEvent } from "@quorate/node";
import type { Logger } from "pino";
import { describeCode } from "./errors/catalogue.ts";

type Level = "trace" | "debug" | "info" | "warn" | "error";

const levels: Readonly<Record<string, Level>> = {
  started: "info",
  roleChanged: "info",
  leaderChanged: "info",
  electionStarted: "info",
  electionWon: "info",
  steppedDown: "warn",
  transferStarted: "info",
  transferAborted: "warn",
  configurationChanged: "info",
  removed: "warn",
  incarnationChanged: "warn",
  snapshotInstalled: "info",
  snapshotOutrun: "warn",
  snapshotPostponed: "warn",
  spaceChanged: "warn",
  entriesTruncated: "info",
  peerBehindLog: "warn",
  peerConnected: "info",
  peerDisconnected: "warn",
  peerUnreachable: "warn",
  peerRefused: "warn",
  brokerConnected: "info",
  brokerDisconnected: "warn",
  brokerUnreachable: "warn",
  garbageReceived: "warn",
  certificateLoaded: "info",
  transportWarning: "warn",
  messagesDropped: "warn",
  loopStalled: "warn",
  nodeWarning: "warn",
  failed: "error",
  commitAdvanced: "trace",
};

/** Writes one line for the event: its type is the message, its facts are the fields. */
export function logEvent(logger: Logger, event: NodeEvent): void {
  const { type, ...facts } = event;
  // The hint of the event is for programs that use the package, the hint of the table for operators.
  if (event.type === "nodeWarning") Object.assign(facts, { hint: describeCode(event.code).hint });
  logger[levels[type] ?? "debug"](facts, type);
}
