// Seeds every property-based test in a package from QUORATE_SEED.
import { configureGlobal } from "fast-check";

configureGlobal({ seed: Number(process.env["QUORATE_SEED"]) });
