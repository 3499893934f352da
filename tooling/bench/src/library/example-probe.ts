// Serves an example node's role and term on `CONTROL_PORT`. This file is preloaded with `--import`,
// so that the example can run unmodified. The example's own responses only name the leader, which
// wouldn't reveal an election that the same node won again.
import { RaftNode } from "@quorate/raft";
import { serveActions } from "../control-port.ts";

const start = RaftNode.start.bind(RaftNode);

RaftNode.start = async (options) => {
  const node = await start(options);
  const status = () => {
    const { role, term } = node.currentStatus();
    return { isLeader: role === "leader", term };
  };
  serveActions({ status }, Number(process.env["CONTROL_PORT"]));
  return node;
};
