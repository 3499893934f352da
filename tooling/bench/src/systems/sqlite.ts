// Runs applications that use a SQL database and generate their own load in-process.
import { join } from "node:path";
import { type Ask, askForAction } from "../control-port.ts";
import type { Engine } from "../sql/application.ts";
import type { Actions, Settings } from "../sqlite-member.ts";
import { build } from "./quorate.ts";
import type { System } from "./system.ts";

export interface MemberOptions {
  /** An existing SQLite file to seed the cluster from. Only the first node reads it. */
  readonly from?: string;
  /** The URL of the archive to upload to, if any. */
  readonly archive?: string | undefined;
  /** The key to encrypt the archive with, or `none`. Required if there's an archive. */
  readonly archiveKey?: string | undefined;
  /** The database engine that `sql/application` should use. */
  readonly engine?: Engine;
}

export const ask: Ask<Actions> = askForAction;

export function membersOf(
  program: "sqlite-member" | "sql/application",
  { from, archive, archiveKey, engine }: MemberOptions,
): System {
  return {
    command({ id, http, client }, all) {
      build();
      const settings: Settings = {
        id,
        members: Object.fromEntries(all.map((each) => [each.id, `127.0.0.1:${each.peer}`])),
        controlPort: http,
        from: id === all[0]?.id ? from : undefined,
        archive,
        archiveKey,
      };
      const path = join(import.meta.dirname, `../${program}.ts`);
      const argument = JSON.stringify({ ...settings, engine, adminPort: client });
      return [process.execPath, path, argument];
    },
    status: (member) => ask(member, "status"),
    connect() {
      throw new Error("can't connect a client: these nodes generate their own load");
    },
  };
}
