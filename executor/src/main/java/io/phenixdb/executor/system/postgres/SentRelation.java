package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.PublishedTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A published table as logical replication describes it, with the names and OIDs of {@code
 * pg_catalog}.
 *
 * @param identity the letter of its replica identity
 */
public record SentRelation(
    long oid, String schema, String name, char identity, List<Column> columns) {
  /**
   * A column that clients get.
   *
   * @param key whether it is part of what identifies a row
   * @param type null for a type that every PostgreSQL has
   */
  public record Column(
      String name, long typeOid, int modifier, boolean key, @Nullable QualifiedName type) {}

  /** The description of a table as it was at a commit. */
  public static SentRelation of(PublishedTable.Shape shape, ExecutionContext context) {
    Catalog catalog = context.transaction().catalog();
    SchemaNames schemas = SchemaNames.of(context, catalog);
    TableDefinition table = shape.table();
    List<Column> columns = new ArrayList<>();
    for (int ordinal : shape.sentColumns()) {
      ColumnDefinition column = table.columns().get(ordinal);
      Attribute attribute = Attribute.of(List.of(column), catalog).getFirst();
      columns.add(
          new Column(
              column.name(),
              attribute.typeOid(),
              attribute.modifier(),
              shape.key().isEmpty() || shape.key().contains(ordinal),
              typeName(column, catalog, schemas)));
    }
    return new SentRelation(
        ObjectIds.of(table.id()),
        schemas.shown(table.name().schema()),
        table.name().name(),
        shape.identity().letter(),
        columns);
  }

  /** A domain has the name of its base type, with an empty schema if that is built in. */
  private static @Nullable QualifiedName typeName(
      ColumnDefinition column, Catalog catalog, SchemaNames schemas) {
    DataType element = column.type();
    String prefix = "";
    while (element.component() instanceof DataType inner) {
      element = inner;
      prefix = "_";
    }
    if (catalog.type(element.definedId()) instanceof TypeDefinition type) {
      return new QualifiedName(schemas.shown(type.name().schema()), prefix + type.name().name());
    }
    if (!(PostgresType.of(element) instanceof PostgresType type)
        || !(type.isOfExtension() || column.domainId() != 0)) {
      return null;
    }
    return new QualifiedName(
        type.isOfExtension() ? schemas.shown(Catalog.DEFAULT_SCHEMA) : "",
        prefix + type.typeName());
  }
}
