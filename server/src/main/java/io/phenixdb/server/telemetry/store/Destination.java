package io.phenixdb.server.telemetry.store;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import org.jspecify.annotations.Nullable;

/** The tables that the points of a request may go to. */
interface Destination {

  /**
   * The definition of a table, or null if it has to be created.
   *
   * @throws DatabaseException if the table cannot be written or created
   */
  @Nullable TableDefinition table(String name);

  /** Raises the reason why a column cannot be added to a table, if one is known. */
  void requireCreatable(String table, String column);

  /** The conversions into the types of the columns. */
  ValueConversion conversion();
}
