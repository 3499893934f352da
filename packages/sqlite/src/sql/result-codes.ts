// Maps SQLite result codes to their names (see "Result and Error Codes" in the SQLite
// documentation). The low byte holds the primary code, and the remaining bits select one of its
// extended codes.

/** The primary result codes in numerical order, starting at 1. */
const primaryNames = (
  "ERROR INTERNAL PERM ABORT BUSY LOCKED NOMEM READONLY INTERRUPT IOERR CORRUPT NOTFOUND FULL " +
  "CANTOPEN PROTOCOL EMPTY SCHEMA TOOBIG CONSTRAINT MISMATCH MISUSE NOLFS AUTH FORMAT RANGE NOTADB"
).split(" ");

/**
 * The extended codes for each primary code in numerical order, starting at 1. A dash marks an
 * unused number.
 */
const extendedNames: Readonly<Record<string, string>> = {
  ERROR: "MISSING_COLLSEQ RETRY SNAPSHOT RESERVESIZE KEY UNABLE",
  ABORT: "- ROLLBACK",
  BUSY: "RECOVERY SNAPSHOT TIMEOUT",
  LOCKED: "SHAREDCACHE VTAB",
  READONLY: "RECOVERY CANTLOCK ROLLBACK DBMOVED CANTINIT DIRECTORY",
  IOERR:
    "READ SHORT_READ WRITE FSYNC DIR_FSYNC TRUNCATE FSTAT UNLOCK RDLOCK DELETE BLOCKED NOMEM " +
    "ACCESS CHECKRESERVEDLOCK LOCK CLOSE DIR_CLOSE SHMOPEN SHMSIZE SHMLOCK SHMMAP SEEK " +
    "DELETE_NOENT MMAP GETTEMPPATH CONVPATH VNODE AUTH BEGIN_ATOMIC COMMIT_ATOMIC " +
    "ROLLBACK_ATOMIC DATA CORRUPTFS IN_PAGE BADKEY CODEC",
  CORRUPT: "VTAB SEQUENCE INDEX",
  CANTOPEN: "NOTEMPDIR ISDIR FULLPATH CONVPATH DIRTYWAL SYMLINK",
  CONSTRAINT:
    "CHECK COMMITHOOK FOREIGNKEY FUNCTION NOTNULL PRIMARYKEY TRIGGER UNIQUE VTAB ROWID PINNED " +
    "DATATYPE",
  AUTH: "USER",
};

/**
 * Returns the name of a result code, such as `SQLITE_BUSY_SNAPSHOT` for 517. Unknown extended codes
 * fall back to the name of their primary code.
 */
export function nameOfResultCode(errcode: number): string {
  const primary = primaryNames[(errcode & 0xff) - 1] ?? "ERROR";
  const extended = extendedNames[primary]?.split(" ")[(errcode >> 8) - 1] ?? "-";
  return extended === "-" ? `SQLITE_${primary}` : `SQLITE_${primary}_${extended}`;
}
