package io.phenixdb.planner.printer.postgres;

import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

  /** The name of an operator class, with the schema of its extension where needed. */
  default String operatorClass(String name) {
    return name;
  }

  /** The names of the columns of a user-defined function in FROM; none if they are not known. */
  default List<String> functionColumns(QualifiedName name) {
    return List.of();
  }

  /** A name in SQL: with quotes where PostgreSQL needs them. */
  String quoted(String name);

  /** A relation as {@code regclass} shows it; the text itself for an unknown name. */
  String relation(String text);

  /** The type of a column or parameter as {@code format_type} names it; null if it is not known. */
  default @Nullable String typeOf(String name) {
    return null;
  }

  /** The same without the types of columns, whose names a subquery may hide. */
  default ObjectNaming untyped() {
    return this;
  }

  /** The signature of a user's function, if only one of its name takes so many arguments. */
  default @Nullable Signature signature(QualifiedName name, int arguments) {
    return null;
  }

  /** The types of a function, named as above. */
  record Signature(List<String> parameters, String result) {}
}
