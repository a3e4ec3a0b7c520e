package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.stream.Collectors;

/** Names and lists of columns as canonical text. */
public final class ObjectText {

  private ObjectText() {}

  /** {@code schema.name}. */
  public static String name(QualifiedName name) {
    return Identifiers.text(name.schema()) + '.' + Identifiers.text(name.name());
  }

  /** A string as a literal. */
  public static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  /** {@code (a, b)}. */
  public static String columns(TableDefinition table, List<Integer> ordinals) {
    return ordinals.stream()
        .map(ordinal -> Identifiers.text(table.columns().get(ordinal).name()))
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
