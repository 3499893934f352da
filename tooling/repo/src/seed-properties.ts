// Gives all property tests of a package the seed of the run.
import { configureGlobal } from "fast-check";

configureGlobal({ seed: Number(process.env["QUORATE_SEED"]) });
