// The classes and codes by which programs recognise an error.

import { describe, expect, it } from "vitest";
import { QuorateError } from "../../src/index.ts";
import { clientClosed } from "../../src/libsql/errors.ts";
import { statementOf } from "../../src/libsql/statements.ts";
import { isCorruptionReport, mayBeForLackOfSpace, sqlErrorOf } from "../../src/sql/errors.ts";

const errorOf = (errcode: number) => sqlErrorOf({ code: "ERR_SQLITE_ERROR", errcode });

describe("an error of the libsql client", () => {
  it("is a QuorateError with the name that libsql uses", () => {
    const named = expect.objectContaining({ name: "LibsqlError" });

    expect(clientClosed()).toBeInstanceOf(QuorateError);
    expect(clientClosed()).toEqual(named);
    expect(() => statementOf("select ?")).toThrow(named);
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
