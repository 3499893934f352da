// Reports the role and the term of an example's node on the port CONTROL_PORT. Node loads this file
// with `--import`, so the example runs unchanged. Its own responses name only the leader, which
// would hide an election that the same node wins.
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
