// At the depth of `test:deep`, these tests also cover the storage template.
import "./adapters.e2e.test.ts";
