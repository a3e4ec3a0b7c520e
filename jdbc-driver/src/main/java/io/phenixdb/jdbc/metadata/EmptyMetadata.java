package io.phenixdb.jdbc.metadata;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The results of {@code DatabaseMetaData} about things that the database has none of. */
public final class EmptyMetadata {
  private EmptyMetadata() {}

  /** {@code getVersionColumns}. */
  public static MetadataTable versionColumns() {
    return MetadataTable.empty(
        "SCOPE:h COLUMN_NAME DATA_TYPE:i TYPE_NAME COLUMN_SIZE:i BUFFER_LENGTH:i DECIMAL_DIGITS:h"
            + " PSEUDO_COLUMN:h");
  }

  /** {@code getSuperTypes}. */
  public static MetadataTable superTypes() {
    return MetadataTable.empty(
        "TYPE_CAT TYPE_SCHEM TYPE_NAME SUPERTYPE_CAT SUPERTYPE_SCHEM SUPERTYPE_NAME");
  }

  /** {@code getSuperTables}. */
  public static MetadataTable superTables() {
    return MetadataTable.empty("TABLE_CAT TABLE_SCHEM TABLE_NAME SUPERTABLE_NAME");
  }

  /** {@code getPseudoColumns}. */
  public static MetadataTable pseudoColumns() {
    return MetadataTable.empty(
        "TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME DATA_TYPE:i COLUMN_SIZE:i DECIMAL_DIGITS:i"
            + " NUM_PREC_RADIX:i COLUMN_USAGE REMARKS CHAR_OCTET_LENGTH:i IS_NULLABLE");
  }

  /** {@code getClientInfoProperties}. */
  public static MetadataTable clientInfo(List<String> names) {
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (String name : names) {
      rows.add(new @Nullable Object[] {name, 255, "", "kept by the connection"});
    }
    return new MetadataTable(
        MetadataTable.columns("NAME MAX_LEN:i DEFAULT_VALUE DESCRIPTION"), rows);
  }
}
