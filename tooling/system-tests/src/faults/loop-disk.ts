// A real ext4 file system on a loop device, with a simulated loss of power. After the cut, the
// kernel writes nothing more to the device. Unsynced data is gone when it is mounted again.

import { execFileSync } from "node:child_process";
import { mkdir, rename, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cleanUp, temporaryFolder } from "@quorate/testkit/clean-up";
import { run } from "@quorate/testkit/processes";
import { getProgram } from "@quorate/testkit/programs";
import { obstacleOf } from "./obstacle.ts";

/**
 * Calls the ioctl FS_IOC_SHUTDOWN with the flag that skips flushing the journal. Node has no
 * ioctl, and Perl is part of every Debian system.
 */
const cutScript =
  'open(my $f, "<", $ARGV[0]) or die $!; my $flag = pack("L", 2); ' +
  'ioctl($f, 0x8004587d, $flag) or die "ioctl: $!"';

/** Returns why this machine cannot mount a loop device, or undefined if it can. */
export async function whyNoLoopDisks(): Promise<string | undefined> {
  if (process.platform !== "linux") return `loop devices need Linux, this is ${process.platform}`;
  if (process.getuid?.() !== 0) return "mounting needs root";
  using folder = temporaryFolder("probe");
  let disk: LoopDisk | undefined;
  const obstacle = await obstacleOf("no ext4 on a loop device", async () => {
    disk = await LoopDisk.mount({ point: folder.path, mebibytes: 16 });
    await disk.cutPower();
  });
  // Close outside the trial: a disk that stays mounted must fail the tests, not skip them.
  await disk?.close();
  return obstacle;
}

export class LoopDisk {
  readonly point: string;
  readonly mebibytes: number;
  readonly #folder = temporaryFolder("disk");
  readonly #image = join(this.#folder.path, "disk.img");
  #isMounted = false;
  /** Runs before the folders are removed. It is lazy, because processes may still use the disk. */
  readonly #unmountAtEnd = cleanUp(() => {
    if (this.#isMounted) execFileSync("umount", ["--lazy", this.point], { stdio: "ignore" });
  });

  private constructor(point: string, mebibytes: number) {
    this.point = point;
    this.mebibytes = mebibytes;
  }

  /** Makes an ext4 file system of this size and mounts it at `point`. */
  static async mount({
    point,
    mebibytes,
  }: {
    readonly point: string;
    readonly mebibytes: number;
  }): Promise<LoopDisk> {
    const disk = new LoopDisk(point, mebibytes);
    try {
      await writeFile(disk.#image, "");
      await truncate(disk.#image, mebibytes * 1024 * 1024);
      const mkfs = await getProgram("mkfs.ext4");
      await run([mkfs.path, "-q", "-F", disk.#image], { env: mkfs.env });
      await mkdir(point, { recursive: true });
      await disk.#attach();
      return disk;
    } catch (error) {
      await disk.close();
      throw error;
    }
  }

  /** Cuts the power: every later operation on the file system fails, and unsynced data is lost. */
  async cutPower(): Promise<void> {
    await run(["perl", "-e", cutScript, this.point]);
  }

  /** Mounts the file system again after `cutPower`. All its files must be closed first. */
  async powerUp(): Promise<void> {
    await this.#detach();
    await this.#replaceImage();
    await this.#attach();
  }

  /** Unmounts the file system and deletes its image. May be called more than once. */
  async close(): Promise<void> {
    await this.#detach();
    this.#unmountAtEnd[Symbol.dispose]();
    this.#folder[Symbol.dispose]();
  }

  /**
   * Replaces the image with a copy, so that the next mount gets another loop device.
   *
   * A process that creates a mount namespace, such as a container, copies all mounts. The file
   * system then outlives `umount`. For the same file, `mount` would reuse the loop device and its
   * file system, which is still shut down: every read would fail with EIO.
   */
  async #replaceImage(): Promise<void> {
    const copy = `${this.#image}.copy`;
    await run(["cp", "--sparse=always", this.#image, copy]);
    await rename(copy, this.#image);
  }

  async #attach(): Promise<void> {
    await run(["mount", "-o", "loop", this.#image, this.point]);
    this.#isMounted = true;
  }

  async #detach(): Promise<void> {
    if (!this.#isMounted) return;
    await run(["umount", this.point]);
    this.#isMounted = false;
  }
}
