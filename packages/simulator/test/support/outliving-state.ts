// A state machine whose sum outlives its process and its log, as a file beside the log would.
import { text } from "node:stream/consumers";
import { RaftNode, type StateMachine } from "@quorate/raft";
import type { Build, SimulationOptions } from "../../src/index.ts";

type File = { sum: number };
type Behaviour = {
  /** Returns the amount that a command adds. */
  readonly amount?: (host: Parameters<Build["start"]>[1]) => number;
  readonly initialSum?: (id: string) => number;
};
type Code = Pick<SimulationOptions<null, null, null>, "builds" | "stateMachine" | "workload">;

/** The results reveal nothing, so only snapshots and the final states can show a wrong sum. */
export function outlivingState({ amount = () => 1, initialSum = () => 0 }: Behaviour = {}): Code {
  const files = new Map<string, File>();
  const build: Build = {
    name: "outliving",
    start(options, host) {
      const { id = "" } = options;
      // A crashed process may still finish a call, so each process gets a copy.
      const file = { sum: files.get(id)?.sum ?? initialSum(id) };
      files.set(id, file);
      host.watch(sumIn(file, () => amount(host)));
      return RaftNode.start(options);
    },
  };
  return {
    builds: [build],
    stateMachine: () => sumIn({ sum: 0 }, () => 1),
    workload: () => ({ f: "add", key: "sum", command: Uint8Array.of(1) }),
  };
}

function sumIn(file: File, amount: () => number): StateMachine<null, null, null> {
  return {
    apply: (commands) =>
      commands.map(() => {
        file.sum += amount();
        return null;
      }),
    query: () => null,
    snapshot: () => Buffer.from(String(file.sum)),
    async restore(chunks) {
      file.sum = Number(await text(chunks));
    },
  };
}
