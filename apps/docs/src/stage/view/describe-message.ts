// The label of a message: its kind, and the one field that matters most.
import type { AppendRequest, Message } from "@quorate/core";
import { kindOf } from "../../cluster/packet.ts";
import { commandOf, formatCommand } from "../../cluster/state-machine.ts";
import type { Texts } from "../texts.ts";

export function titleOf(message: Message, texts: Texts): string {
  if (message.type === "appendRequest") return contentOf(message, texts);
  return texts.packets[kindOf(message)];
}

export function detailOf(message: Message, texts: Texts): string | undefined {
  if ("reason" in message && message.reason !== undefined) return texts.rejections[message.reason];
  if (message.type === "heartbeatRequest") return texts.commit(message.commitIndex);
  if (message.type === "appendRequest" && message.prevLogIndex > 0) {
    return texts.after(message.prevLogIndex, message.prevLogTerm);
  }
  if (message.type === "preVoteRequest") return texts.term(message.campaignTerm);
  const showsTerm = ["vote request", "vote", "rejection"].includes(kindOf(message));
  return showsTerm ? texts.term(message.term) : undefined;
}

function contentOf({ entries }: AppendRequest, texts: Texts): string {
  const [first] = entries;
  if (first === undefined) return texts.probe;
  const command = commandOf(first);
  const content = command === undefined ? texts.empty : formatCommand(command);
  return `${texts.packets.append} ${content}${entries.length > 1 ? ", …" : ""}`;
}
