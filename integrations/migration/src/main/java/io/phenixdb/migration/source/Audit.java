package io.phenixdb.migration.source;

import io.phenixdb.migration.model.Digest;
import io.phenixdb.migration.model.KeyFilter;
import io.phenixdb.migration.model.RowConsumer;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a source itself says about a snapshot. An implementation uses neither the catalog queries
 * nor the conversions of the copy, so that a verification does not repeat their errors.
 */
public interface Audit {
  /** All tables, without partitions. */
  List<TableName> tables() throws SQLException;

  /** The names of a table's columns. */
  List<String> columns(Table table) throws SQLException;

  /** The digest of the rows that {@link #read} returns without a filter. */
  Digest digest(Table table) throws SQLException;

  /** Reads rows in PostgreSQL's text form. A collation may let more of them pass the filter. */
  void read(Table table, @Nullable KeyFilter filter, RowConsumer rows) throws SQLException;
}
