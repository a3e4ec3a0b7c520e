package io.phenixdb.planner.printer.postgres;

import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;

/** How a text names the objects of a database. */
public interface ObjectNaming {
  /**
   * The parts of the name of a table, view or type: with its schema where needed.
   *
   * @param name has an empty schema where the stored text has none
   */
  List<String> parts(QualifiedName name);

  /** The parts of the name of a function, as above. */
  List<String> functionParts(QualifiedName name);

  /** The parts of the name of a collation, as above. */
  default List<String> collationParts(QualifiedName name) {
    return name.schema().isEmpty() ? List.of(name.name()) : List.of(name.schema(), name.name());
  }

  /** The names of the columns of a user-defined function in FROM; none if they are not known. */
  default List<String> functionColumns(QualifiedName name) {
    return List.of();
  }

  /** A name in SQL: with quotes where PostgreSQL needs them. */
  String quoted(String name);

  /** A relation as {@code regclass} shows it; the text itself for an unknown name. */
  String relation(String text);

  /** Whether an unqualified name is known to be a column of a string type. */
  default boolean isText(String column) {
    return false;
  }
}
