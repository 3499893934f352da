// A log of one server: applies entries one after the other and returns their results.
import {
  type Call,
  type CallName,
  type CallResult,
  encodeCall,
  ReplicatedState,
  type State,
} from "../src/index.ts";

export class Log {
  readonly machine: ReplicatedState;
  #index = 0;

  constructor(state: State | ReplicatedState) {
    this.machine = state instanceof ReplicatedState ? state : new ReplicatedState(state);
  }

  append(data: Uint8Array): CallResult {
    this.#index += 1;
    const [result] = this.machine.apply([{ index: this.#index, term: 1, data }]);
    if (result === undefined) throw new Error("no result");
    return result;
  }

  call(path: string, input?: unknown, name?: CallName): CallResult {
    return this.append(encodeCall({ path, input }, name));
  }

  /** Lets the leader add the time, and the rules if they changed. */
  at(now: number, isUpgraded?: boolean): void {
    const due = this.machine.due(now, isUpgraded);
    if (due !== undefined) this.append(due);
  }

  read(path: Call["path"], input?: unknown): unknown {
    return this.machine.query({ path, input });
  }
}
