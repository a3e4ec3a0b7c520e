package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.printer.postgres.ObjectNaming;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The names in an expression over the rows of a table, or in the body of a function. Immutable.
 *
 * @param types of the columns or parameters, by their names
 */
record TypedNaming(ObjectNaming objects, Map<String, String> types) implements ObjectNaming {
  /** The naming in the expressions of a table, if there is one. */
  static ObjectNaming of(ObjectNaming objects, @Nullable TableDefinition table) {
    if (table == null) {
      return objects;
    }
    Map<String, String> types = new HashMap<>();
    for (ColumnDefinition column : table.columns()) {
      if (column.domainId() == 0 && PostgresType.of(column.type()) instanceof PostgresType type) {
        types.put(
            column.name(),
            (ColumnDefinition.VARCHAR.equals(column.declaredType()) ? PostgresType.VARCHAR : type)
                .sqlName());
      }
    }
    return new TypedNaming(objects, types);
  }

  @Override
  public @Nullable String typeOf(String name) {
    return types.get(name);
  }

  @Override
  public ObjectNaming untyped() {
    return objects;
  }

  @Override
  public @Nullable Signature signature(QualifiedName name, int arguments) {
    return objects.signature(name, arguments);
  }

  @Override
  public List<String> functionColumns(QualifiedName name) {
    return objects.functionColumns(name);
  }

  @Override
  public List<String> parts(QualifiedName name) {
    return objects.parts(name);
  }

  @Override
  public List<String> functionParts(QualifiedName name) {
    return objects.functionParts(name);
  }

  @Override
  public List<String> collationParts(QualifiedName name) {
    return objects.collationParts(name);
  }

  @Override
  public String operatorClass(String name) {
    return objects.operatorClass(name);
  }

  @Override
  public String quoted(String name) {
    return objects.quoted(name);
  }

  @Override
  public String relation(String text) {
    return objects.relation(text);
  }
}
