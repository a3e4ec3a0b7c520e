package io.phenixdb.planner.catalog.context;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Predicate;

/** Checks the database part of an object's name. Stateless. */
public final class DatabaseNames {
  /** A database, a schema and an object. */
  private static final int MAX_PARTS = 3;

  private DatabaseNames() {}

  /**
   * Refuses a name that no object of the session's database can have.
   *
   * @throws DatabaseException 0A000 if it begins with another database, 42601 if it has more parts
   */
  public static void require(List<String> names, Predicate<String> isOwnDatabase) {
    if (names.size() > MAX_PARTS) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "the name " + String.join(".", names) + " has too many parts");
    }
    if (names.size() == MAX_PARTS && !isOwnDatabase.test(names.getFirst())) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cross-database references are not supported: "
              + String.join(".", names)
              + "; connect to the database "
              + names.getFirst()
              + ", or leave out its name");
    }
  }
}
