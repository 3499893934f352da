// The classes and codes by which programs recognise an error.

import { createRequire } from "node:module";
import { LibsqlBatchError, LibsqlError } from "@libsql/client";
import { describe, expect, it } from "vitest";
import { QuorateError } from "../../src/index.ts";
import { clientClosed } from "../../src/libsql/errors.ts";
import { statementOf } from "../../src/libsql/statements.ts";
import { isCorruptionReport, mayBeForLackOfSpace, sqlErrorOf } from "../../src/sql/errors.ts";

const errorOf = (errcode: number) => sqlErrorOf({ code: "ERR_SQLITE_ERROR", errcode });

describe("an error of the libsql client", () => {
  it("is an instance of the imported and of the required class, and a QuorateError", () => {
    const required = createRequire(import.meta.url)("@libsql/client");

    const error = clientClosed();

    expect(required.LibsqlError).not.toBe(LibsqlError);
    expect(error).toBeInstanceOf(LibsqlError);
    expect(error).toBeInstanceOf(required.LibsqlError);
    expect(error).toBeInstanceOf(QuorateError);
    expect(() => statementOf("select ?")).toThrow(LibsqlError);
  });

  it("changes instanceof for no other class or value", () => {
    class Special extends LibsqlError {}

    const error = clientClosed();

    expect(error).not.toBeInstanceOf(Special);
    expect(error).not.toBeInstanceOf(LibsqlBatchError);
    expect(new Special("", "")).toBeInstanceOf(LibsqlError);
    expect(new LibsqlError("", "")).not.toBeInstanceOf(Special);
    expect(errorOf(1)).not.toBeInstanceOf(LibsqlError);
  });
});

describe("an extended code of SQLite", () => {
  it.each([
    [257, "SQLITE_ERROR_MISSING_COLLSEQ"],
    [260, "SQLITE_ABORT"],
    [516, "SQLITE_ABORT_ROLLBACK"],
    [517, "SQLITE_BUSY_SNAPSHOT"],
    [778, "SQLITE_IOERR_WRITE"],
    [1032, "SQLITE_READONLY_DBMOVED"],
    [3091, "SQLITE_CONSTRAINT_DATATYPE"],
    [8458, "SQLITE_IOERR_CORRUPTFS"],
    [25_349, "SQLITE_BUSY"],
  ])("with the number %i has the name %s", (errcode, code) => {
    expect(errorOf(errcode).code).toBe(code);
  });

  it("has the hint of its primary code, and starts the same checks", () => {
    expect(errorOf(778).hint).toBe(errorOf(10).hint);
    expect(mayBeForLackOfSpace(errorOf(778).code)).toBe(true);
    expect(isCorruptionReport(errorOf(779).code)).toBe(true);
  });
});
