// Random numbers that are the same in every run of a test.

const MULTIPLIER = 16_807;
const MODULUS = 2_147_483_647;

/** Returns a replacement for `Math.random`: the generator of Park and Miller. */
export function seededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * MULTIPLIER) % MODULUS;
    return state / MODULUS;
  };
}
