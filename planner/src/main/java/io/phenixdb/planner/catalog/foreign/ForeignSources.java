package io.phenixdb.planner.catalog.foreign;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Predicate;

/** Asks foreign servers what they have. Thread-safe. */
public interface ForeignSources {
  /** Contacts no source, for plans that are not run. */
  ForeignSources NONE =
      new ForeignSources() {
        @Override
        public SourceTable describe(ForeignLogin login, TableDefinition table) {
          return SourceTable.declaredBy(table);
        }

        @Override
        public List<SourceTable> tables(
            ForeignLogin login, String schema, Predicate<String> wanted) {
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED, "foreign servers cannot be reached here");
        }
      };

  /**
   * The source of a foreign table, as it was a few seconds ago at most.
   *
   * @throws DatabaseException HV00N if the server cannot be reached, 42P01 if it has no such table
   */
  SourceTable describe(ForeignLogin login, TableDefinition table);

  /**
   * The tables and views of a schema whose names pass a test.
   *
   * @throws DatabaseException HV00N if the server cannot be reached, 3F000 if it has no such schema
   */
  List<SourceTable> tables(ForeignLogin login, String schema, Predicate<String> wanted);
}
