// Publishes each run's seed on a Node.js diagnostics channel. A run that hangs never gets to throw
// an error with its seed, so this is how the time limit on our own tests finds it.

// Look the module up at run time, because the simulator also runs in browsers.
const { process: runtime } = globalThis as { readonly process?: Partial<typeof process> };
const diagnostics = runtime?.getBuiltinModule?.("node:diagnostics_channel");

export function announceSeed(seed: number): void {
  diagnostics?.channel("quorate:simulator:seed").publish(seed);
}
