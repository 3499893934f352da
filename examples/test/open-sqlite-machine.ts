// The conformance suite imports this module in the processes that it kills.
import { SqliteMachine } from "../sqlite-machine.ts";

export const module = import.meta.url;

export function openMachine(directory: string): SqliteMachine {
  return new SqliteMachine(directory);
}
