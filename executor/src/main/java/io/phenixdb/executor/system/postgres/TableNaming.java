package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.printer.postgres.ObjectNaming;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;

/** The names in an expression over the rows of a table, whose column types it knows. Immutable. */
record TableNaming(ObjectNaming objects, TableDefinition table) implements ObjectNaming {
  @Override
  public boolean isText(String column) {
    int ordinal = table.columnOrdinal(column);
    return ordinal >= 0 && table.columns().get(ordinal).type().kind() == TypeKind.VARCHAR;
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
  public String quoted(String name) {
    return objects.quoted(name);
  }

  @Override
  public String relation(String text) {
    return objects.relation(text);
  }
}
