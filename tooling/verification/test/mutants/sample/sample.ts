// Code with one mutant of each kind that the runner must tell apart.
const GREETING = "hello";

export function greet(): string {
  return GREETING;
}

export function larger(a: number, b: number): number {
  return a > b ? a : b;
}

export function signal(resolve: () => void): void {
  resolve();
}

export function untested(): boolean {
  return true;
}

export const testedUnreliably = (): number => 1;
