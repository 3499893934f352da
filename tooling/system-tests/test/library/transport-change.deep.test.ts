// `test:deep` repeats every scenario with both named and discovered members.
import "./transport-change.e2e.test.ts";
