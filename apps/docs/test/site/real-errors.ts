// Collects errors from a running counter node and its CLI, exactly as a user would copy them.
import { join } from "node:path";
import { findFreePorts } from "@quorate/testkit/ports";
import { start } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { repositoryRoot } from "../../src/site/repository.ts";

const counter = [process.execPath, join(repositoryRoot, "apps/counter/dist/bin.js")] as const;

/** Returns each error's text with the address that explains it. The last one has a reason. */
export async function realErrors(logFormat: string) {
  const [peer, http] = (await findFreePorts(2)).map((port) => `127.0.0.1:${port}`);
  const cwd = temporaryDirectory();
  const startup = ["start", "--id", "n1", "--members", `n1=${peer},${http}`, "--data", "data"];
  const node = start([...counter, ...startup, "--log-format", logFormat], { cwd });
  const env = { QUORATE_ENDPOINTS: `http://${http}` };
  const cli = async (...args: string[]) =>
    (await start([...counter, ...args], { cwd, env }).ended).output;
  const errors = [];
  try {
    await node.printed("ready");
    errors.push(
      [await cli("register", "get", "missing"), "QUORATE_NOT_FOUND/"],
      [await cli("register", "get", "missing", "-o", "json"), "QUORATE_NOT_FOUND/"],
      [await (await fetch(`http://${http}/v1/registers/missing`)).text(), "QUORATE_NOT_FOUND/"],
      [await cli(...startup, "--listen", "nowhere"), "QUORATE_OPTIONS_INVALID/"],
      [await cli("members", "remove", "n9", "-o", "json"), notAMember],
      [await cli("members", "remove", "n9"), notAMember],
    );
    // The peer port doesn't speak HTTP, so the node logs an error and closes the connection.
    await fetch(`http://${peer}`).catch(() => undefined);
    await node.printed("QUORATE_DECODE_FAILED");
  } finally {
    await node[Symbol.asyncDispose]();
  }
  const log = (await node.ended).output.split("\n");
  errors.unshift([log.find((line) => line.includes("DECODE_FAILED")), "QUORATE_DECODE_FAILED/"]);
  return errors.map(([text = "", page]) => ({ text, address: `/errors/${page}` }));
}

const notAMember = "QUORATE_CHANGE_REJECTED/#reason-unknownserver";
