// Derives the winner of each ticket from the calls to the bucket, and checks "one winner". It never
// asks a node, so a node that only believes in its win fails the checkers of quorums.
//
// A process has won if a listing has shown it `open`, a mark of its own, and no other mark. A
// process that deletes its mark gives that up: it may have ignored a listing that came too late.

import type { BucketObserver, Caller } from "../ports/bucket.ts";
import type { Process } from "../ports/process.ts";
import type { ReachedCounters } from "../world/reached.ts";
import type { Report } from "./inspector.ts";

type Mark = Caller & { readonly folder: string; isWithdrawn: boolean };

export function folderOf(clusterId: string, ticket: string): string {
  return `witness/${clusterId}/${ticket}/`;
}

export class Tickets implements BucketObserver {
  readonly #reached: ReachedCounters;
  readonly #report: Report;
  /** By key. */
  readonly #marks = new Map<string, Mark>();
  /** By folder. */
  readonly #winners = new Map<string, Caller>();
  readonly #tiedFolders = new Set<string>();

  constructor(reached: ReachedCounters, report: Report) {
    this.#reached = reached;
    this.#report = report;
  }

  isWinner(process: Process, folder: string): boolean {
    return this.#winners.get(folder)?.process === process;
  }

  /** True for the mark of a process that has ended. No other process deletes it. */
  isOrphan(key: string, running: readonly Process[]): boolean {
    const mark = this.#marks.get(key);
    return mark !== undefined && !running.includes(mark.process);
  }

  onPut(caller: Caller, key: string): void {
    const folder = /^(witness\/.+\/)process-/.exec(key)?.[1];
    if (folder !== undefined) this.#marks.set(key, { ...caller, folder, isWithdrawn: false });
  }

  onDelete({ process }: Caller, key: string): void {
    const mark = this.#marks.get(key);
    if (mark?.process !== process) return;
    mark.isWithdrawn = true;
    if (this.isWinner(process, mark.folder)) this.#winners.delete(mark.folder);
  }

  onList(caller: Caller, keys: readonly string[]): void {
    const marks = keys.flatMap((key) => this.#marks.get(key) ?? []);
    for (const { folder, process, isWithdrawn } of marks) {
      if (process !== caller.process || isWithdrawn || !keys.includes(`${folder}open`)) continue;
      const hasRival = marks.some((mark) => mark.folder === folder && mark.process !== process);
      if (hasRival) this.#onRival(folder);
      else this.#onWin(caller, folder);
    }
  }

  #onRival(folder: string): void {
    if (!this.#winners.has(folder)) this.#tiedFolders.add(folder);
    this.#reached.ticketsTied = this.#tiedFolders.size;
  }

  #onWin(caller: Caller, folder: string): void {
    const earlier = this.#winners.get(folder);
    if (earlier === undefined) {
      this.#winners.set(folder, caller);
      this.#reached.ticketsWon += 1;
    } else if (earlier.process !== caller.process) {
      this.#report("one winner", `${earlier.id} and ${caller.id} have both won ${folder}`);
    }
  }
}
