// quorate lock as a process between a shell and a program: signals, descriptors and terminals.

import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { startService } from "@quorate/counter";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { afterAll, describe, expect, test, vi } from "vitest";
import { bin } from "../../src/service/bin.ts";

vi.setConfig({ testTimeout: 120_000 });
const service = await startService({
  cluster: "c",
  id: "a",
  members: { a: { http: "http://a.test" } },
  storage: memoryLogStorage(),
  transport: memoryNetwork().transport("a"),
  http: 0,
});
await service.node.ready();
const cache = mkdtempSync(join(tmpdir(), "quorate-cache-"));
afterAll(() => service.close().then(() => rmSync(cache, { recursive: true })));

const env = {
  AWS_EC2_METADATA_DISABLED: "true",
  PATH: process.env["PATH"],
  SHELL: "/bin/sh",
  NODE_COMPILE_CACHE: cache,
  QUORATE_ENDPOINTS: service.url,
  LOCK: `${process.execPath} ${bin} lock --ttl-ms 600000`,
  SHORT_LOCK: `${process.execPath} ${bin} lock --ttl-ms 3000`,
};
const helpers = "await() { until [ -s $1 ]; do sleep 0.02; done; }\n";
/** A program that writes its process id to the file `started`, and runs until `end` exists. */
const untilEnd = "echo $$ > started; until [ -e end ]; do sleep 0.02; done";

/**
 * Runs a script and returns its output. With `inTerminal`, the script gets a new terminal, and can
 * type on its keyboard by writing to descriptor 9.
 */
async function bash(script: string, { inTerminal = false } = {}): Promise<string> {
  const cwd = temporaryDirectory();
  writeFileSync(join(cwd, "test.sh"), helpers + script);
  const line = inTerminal
    ? "mkfifo keys; exec 9<> keys; script -qc 'exec bash test.sh > out' /dev/null <&9 > screen"
    : "bash test.sh > out";
  const words = ["-w", "bash", "-c", `${line}; cat out`];
  const { stdout } = await promisify(execFile)("setsid", words, { cwd, env, timeout: 100_000 });
  return stdout.trim();
}

const lockOf = (name: string) => service.node.read.locks.get(name);

describe.runIf(process.platform === "linux")("without a terminal", () => {
  test("a waiter that gets a signal leaves the queue, and dies by that signal", async () => {
    const output = await bash(`
      $LOCK queue -c '${untilEnd}' & await started
      $LOCK queue --owner waiter -- echo ran 2> waits & waiter=$!
      until curl -s "$QUORATE_ENDPOINTS/v1/read/locks/get?input=%22queue%22" | grep -q waiter
      do sleep 0.02; done
      kill -TERM $waiter; wait $waiter; echo "exit $?"; touch end; wait`);
    expect(output).toBe("exit 143");
    expect(await lockOf("queue")).toBeUndefined();
  });

  test("signals reach the program and spare its children, and it keeps its lock", async () => {
    const output = await bash(`
      $LOCK signals -c 'for s in USR1 USR2 HUP ALRM WINCH TSTP; do trap "echo $s > $s" $s; done
        sleep 100 & ${untilEnd}; kill $! && echo child lives' 2>&1 & await started
      for s in USR1 USR2 HUP ALRM WINCH TSTP; do kill -$s $!; await $s; done
      touch end; wait $!; echo "exit $?"`);
    expect(output).toBe("child lives\nexit 0");
  });

  test("the program gets exactly the descriptors and the input of its caller", async () => {
    const output = await bash(`
      echo file > file; exec 3< file 5< <(echo pipe) 40> other
      program='ls /proc/$$/fd; cat; cat <&3; cat <&5'
      sh -c 'ls /proc/$$/fd; true' > expected
      echo input | $LOCK descriptors -c "$program" | diff expected - | grep '^[<>]'`);
    expect(output).toBe("> input\n> file\n> pipe");
  });

  test("an argument or a variable that is not UTF-8 is rejected", async () => {
    const output = await bash(`
      $LOCK bytes -- echo $'caf\\351' 2>&1; echo "exit $?"
      NAME=$'caf\\351' $LOCK bytes -- true 2>&1; echo "exit $?"`);
    expect(output).toMatch(
      /argument .* valid UTF-8.*exit 2.*variable "NAME" .* valid UTF-8.*exit 2$/s,
    );
  });
});

describe.runIf(process.platform === "linux")("in a terminal", () => {
  const inTerminal = { inTerminal: true };

  test("the program reads /dev/tty, and gets Ctrl-C and other signals once", async () => {
    const program = `
      const { appendFileSync: append, readSync, openSync } = require("fs");
      process.on("SIGINT", () => append("got", "INT "));
      process.on("SIGUSR1", () => { append("got", "USR1"); process.exit(); });
      append("got", ""); setInterval(() => {}, 1000);
      append("started", readSync(openSync("/dev/tty"), Buffer.alloc(99)) + " " + process.ppid);`;
    const output = await bash(
      `trap : INT; echo password >&9
      (await started; printf '\\003' >&9; await got; kill -USR1 $(cut -d' ' -f2 started)) &
      $LOCK keys -- ${process.execPath} -e '${program}'; echo "exit $?"
      cut -d' ' -f1 started; cat got`,
      inTerminal,
    );
    expect(output).toBe("exit 0\n9\nINT USR1");
  });

  test("Ctrl-C ends the loop of the calling shell, and frees the lock", async () => {
    // The typist mustn't be a child of the shell. If Ctrl-C arrives just as bash reaps a background
    // job, bash exits without waiting for its foreground command.
    const output = await bash(
      `( (await started; printf '\\003' >&9) & )
      for round in 1 2; do echo $round; $LOCK loop -c '${untilEnd}'; touch end; done`,
      inTerminal,
    );
    expect(output).toBe("1");
    expect(await lockOf("loop")).toBeUndefined();
  });

  test("a job that is resumed in time continues with its lock", async () => {
    const output = await bash(
      `set -m; (await started; printf '\\032' >&9) &
      $LOCK resumed -c '${untilEnd}; echo worked'; echo "exit $?"
      touch end; fg > /dev/null; echo "exit $?"`,
      inTerminal,
    );
    expect(output).toBe("exit 148\nworked\nexit 0");
  });

  test("a job that stays suspended is killed before it can work without its lock", async () => {
    const output = await bash(
      `set -m; (await started; printf '\\032' >&9) &
      $SHORT_LOCK suspended -c '${untilEnd}; echo worked' 2> error; echo "exit $?"
      until grep -q zombie /proc/$(cat started)/status; do sleep 0.02; done
      touch end; fg > /dev/null; echo "exit $?"; cat error`,
      inTerminal,
    );
    expect(output).toMatch(/^exit 148\nexit 5\n.*suspended for too long/);
  });

  test("the children of the program die when quorate is killed, but its caller lives", async () => {
    const output = await bash(
      `$LOCK killed -c '(sleep 200 &); sleep 200 & kill -9 $PPID; wait' | cat; echo ended`,
      inTerminal,
    );
    expect(output).toBe("ended");
  });
});
