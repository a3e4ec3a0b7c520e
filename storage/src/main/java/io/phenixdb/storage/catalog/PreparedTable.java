package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/**
 * The table in which a schema keeps what prepared transactions have written to its tables, so that
 * these rows are encrypted with the schema's key. Like a {@link StaleTable} it is found by its id
 * alone, and never listed. docs/formats/prepared-transactions.md specifies its rows. Stateless.
 */
public final class PreparedTable {
  /** Ordinal of the id of the transaction that a row belongs to. */
  public static final int TRANSACTION = 0;

  /** Ordinal of the transaction's identifier; NULL except in its header row. */
  public static final int NAME = 1;

  /** Ordinal of the role that has prepared it, in the header row. */
  public static final int OWNER = 2;

  /** Ordinal of when it was prepared, in the header row. */
  public static final int PREPARED_AT = 3;

  /** Ordinal of a piece of its writes, locks or reads; NULL in the header row. */
  public static final int PIECE = 4;

  private PreparedTable() {}

  /** The definition for a schema. */
  public static TableDefinition of(String schema, long id) {
    return new TableDefinition(
        id,
        new QualifiedName(schema, "$prepared_transactions"),
        List.of(
            column(TRANSACTION, "transaction", DataType.BIGINT),
            column(NAME, "name", DataType.VARCHAR),
            column(OWNER, "owner", DataType.VARCHAR),
            column(PREPARED_AT, "prepared_at", DataType.TIMESTAMP_TZ),
            column(PIECE, "piece", DataType.VARBINARY)),
        null,
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  private static ColumnDefinition column(int id, String name, DataType type) {
    return new ColumnDefinition(id, name, type, true, null, IdentityKind.NONE, 0, null);
  }
}
