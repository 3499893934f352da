// Seeded random number generators, for reproducible tests.

const MULTIPLIER = 16_807;
const MODULUS = 2_147_483_647;

/** Returns a seeded replacement for `Math.random`, using the Park-Miller generator. */
export function seededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * MULTIPLIER) % MODULUS;
    return state / MODULUS;
  };
}

/**
 * Returns a Mulberry32 generator. This suits search tests because even consecutive seeds produce
 * unrelated sequences.
 */
export function mulberry(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
