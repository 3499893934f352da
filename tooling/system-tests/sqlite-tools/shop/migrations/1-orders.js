// Creates the shop's only table.
export const up = ({ schema }) => schema.createTable("orders", (table) => table.string("item"));
export const down = ({ schema }) => schema.dropTable("orders");
