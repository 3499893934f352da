// Works out who won each ticket by watching calls to the bucket, and checks the "one winner"
// property. Nodes are never consulted, so a node that wrongly believes it has won will fail the
// quorum checks.
//
// A process wins when a bucket listing shows it the `open` object and its own mark, but no other
// marks. Deleting the mark gives up the win, because the process may have ignored a listing that
// arrived too late.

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
  /** Indexed by object key. */
  readonly #marks = new Map<string, Mark>();
  /** Indexed by the ticket's folder in the bucket. */
  readonly #winners = new Map<string, Caller>();
  readonly #tiedFolders = new Set<string>();

  constructor(reached: ReachedCounters, report: Report) {
    this.#reached = reached;
    this.#report = report;
  }

  isWinner(process: Process, folder: string): boolean {
    return this.#winners.get(folder)?.process === process;
  }

  /**
   * Returns true if the key is a mark left behind by a process that has exited. Other processes
   * never delete these.
   */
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
      this.#report(
        "one winner",
        `nodes "${earlier.id}" and "${caller.id}" both won the ticket at "${folder}"`,
      );
    }
  }
}
