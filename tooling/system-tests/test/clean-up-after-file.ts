// A test that times out disposes nothing, and vitest then kills its process, so no listener for
// "exit" runs. Without this hook, its disks would stay mounted.
import { cleanUpAll } from "@quorate/testkit/clean-up";
import { afterAll } from "vitest";

afterAll(cleanUpAll);
