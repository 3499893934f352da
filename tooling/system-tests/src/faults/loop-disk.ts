// Simulates power failures on a real ext4 file system backed by a loop device. Once the power is
// cut, the kernel stops writing to the device, so any data that wasn't fsynced is gone when the
// file system is remounted.

import { execFileSync } from "node:child_process";
import { mkdir, rename, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cleanUp, temporaryFolder } from "@quorate/testkit/clean-up";
import { run } from "@quorate/testkit/processes";
import { getProgram } from "@quorate/testkit/programs";
import { obstacleOf } from "./obstacle.ts";

/**
 * Calls the FS_IOC_SHUTDOWN ioctl with the flag that skips flushing the journal. It's written in
 * Perl, which every Debian system has, because Node.js doesn't expose ioctl.
 */
const cutScript =
  'open(my $f, "<", $ARGV[0]) or die $!; my $flag = pack("L", 2); ' +
  'ioctl($f, 0x8004587d, $flag) or die "ioctl: $!"';

/** Returns the reason this host can't mount a loop device, or undefined if it can. */
export async function whyNoLoopDisks(): Promise<string | undefined> {
  if (process.platform !== "linux") {
    return `loop devices require Linux, but this is ${process.platform}`;
  }
  if (process.getuid?.() !== 0) return "mounting a file system requires root";
  using folder = temporaryFolder("probe");
  let disk: LoopDisk | undefined;
  const obstacle = await obstacleOf("can't use ext4 on a loop device", async () => {
    disk = await LoopDisk.mount({ point: folder.path, mebibytes: 16 });
    await disk.cutPower();
  });
  // Close the disk outside the probe, so that a failed unmount fails the tests instead of skipping
  // them.
  await disk?.close();
  return obstacle;
}

export class LoopDisk {
  readonly point: string;
  readonly mebibytes: number;
  readonly #folder = temporaryFolder("disk");
  readonly #image = join(this.#folder.path, "disk.img");
  #isMounted = false;
  /**
   * Unmounts the disk before the temporary directories are removed. The unmount is lazy because
   * other processes may still be using the disk.
   */
  readonly #unmountAtEnd = cleanUp(() => {
    if (this.#isMounted) execFileSync("umount", ["--lazy", this.point], { stdio: "ignore" });
  });

  private constructor(point: string, mebibytes: number) {
    this.point = point;
    this.mebibytes = mebibytes;
  }

  /** Creates an ext4 file system of the given size and mounts it at `point`. */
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

  /**
   * Simulates a power failure. Data that wasn't fsynced is lost, and all further operations fail.
   */
  async cutPower(): Promise<void> {
    await run(["perl", "-e", cutScript, this.point]);
  }

  /** Remounts the file system after `cutPower`. All files on it must be closed first. */
  async powerUp(): Promise<void> {
    await this.#detach();
    await this.#replaceImage();
    await this.#attach();
  }

  /** Unmounts the file system and deletes its image. It's safe to call this more than once. */
  async close(): Promise<void> {
    await this.#detach();
    this.#unmountAtEnd[Symbol.dispose]();
    this.#folder[Symbol.dispose]();
  }

  /**
   * Replaces the image with a copy, so that the next mount uses a different loop device.
   *
   * When a process such as a container creates a mount namespace, it inherits every mount, which
   * keeps our file system alive after `umount`. Mounting the same image again would then reuse the
   * old loop device and its shut-down file system, and every read would fail with EIO.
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
