// Seeds every property-based test in a package from QUORATE_SEED.
import { configureGlobal } from "fast-check";
import { seedOfRun } from "./seeds.ts";

configureGlobal({ seed: seedOfRun() });
