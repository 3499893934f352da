// Prints the first seed whose history is not linearizable with the planted mutant, or nothing.
//
// Argument: the situation, as JSON.
import { verdictIn } from "../support/read-history.ts";
import type { Situation } from "./read-mutants.ts";

const SEEDS = 100;
// Written by the test that starts this program.
const situation = JSON.parse(process.argv[2] ?? "") as Situation;

for (let seed = 1; seed <= SEEDS; seed++) {
  if ((await verdictIn(situation, seed)) !== "not-linearizable") continue;
  console.log(seed);
  break;
}
