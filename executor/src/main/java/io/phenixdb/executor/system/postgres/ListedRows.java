package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.SequencePlace;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Rows of the views that list objects by their names: pg_tables, pg_indexes and their kin. */
final class ListedRows {
  private final CatalogObjects objects;
  private final SchemaNames schemas;
  private final SessionNaming naming;

  ListedRows(CatalogObjects objects, SchemaNames schemas) {
    this.objects = objects;
    this.schemas = schemas;
    this.naming = new SessionNaming(objects, schemas);
  }

  private String schema(Relation relation) {
    return schemas.shown(relation.name().schema());
  }

  void tables(CatalogRows rows) {
    for (Relation relation : rows.wanted().relations()) {
      if (relation.isTable()) {
        TableDefinition table = relation.table();
        rows.add(
            "schemaname",
            schema(relation),
            "tablename",
            relation.name().name(),
            "tableowner",
            objects.principals().owner(relation.secured()),
            "hasindexes",
            table != null && !objects.indexesOf(table.id()).isEmpty(),
            "hastriggers",
            new RelationRows(objects, schemas).hasTriggers(relation),
            "rowsecurity",
            table != null && objects.catalog().rowPolicies().security(table.id()).enabled());
      }
    }
  }

  void views(CatalogRows rows) {
    for (Relation relation : rows.wanted().relations()) {
      if (relation.kind() == Relation.VIEW) {
        rows.add(
            "schemaname", schema(relation),
            "viewname", relation.name().name(),
            "viewowner", objects.principals().owner(relation.secured()),
            "definition", DefinitionTexts.view(relation, objects, false, naming));
      }
    }
  }

  void materializedViews(CatalogRows rows) {
    for (Relation relation : rows.wanted().relations()) {
      if (relation.kind() == Relation.MATERIALIZED_VIEW) {
        rows.add(
            "schemaname", schema(relation),
            "matviewname", relation.name().name(),
            "matviewowner", objects.principals().owner(relation.secured()),
            "hasindexes",
                !objects.indexesOf(Objects.requireNonNull(relation.table()).id()).isEmpty(),
            "ispopulated", !Objects.requireNonNull(relation.table()).unpopulated(),
            "definition", DefinitionTexts.view(relation, objects, false, naming));
      }
    }
  }

  void indexes(CatalogRows rows) {
    for (TableIndex index : rows.wanted().indexes()) {
      rows.add(
          "schemaname", schemas.shown(index.name().schema()),
          "tablename", index.table().name().name(),
          "indexname", index.name().name(),
          "indexdef", DefinitionTexts.index(index, schemas::full, naming));
    }
  }

  void sequences(CatalogRows rows, ExecutionContext context) {
    for (SequenceDefinition sequence : rows.wanted().sequences()) {
      SecuredObject object = SecuredObject.of(SecuredObject.Kind.SEQUENCE, sequence.id());
      rows.add(
          "schemaname",
          schemas.shown(sequence.name().schema()),
          "sequencename",
          sequence.name().name(),
          "sequenceowner",
          objects.principals().owner(object),
          "data_type",
          PostgresType.oid(DataType.of(sequence.kind())),
          "start_value",
          sequence.start(),
          "min_value",
          sequence.minValue(),
          "max_value",
          sequence.maxValue(),
          "increment_by",
          sequence.increment(),
          "cycle",
          sequence.cycle(),
          "cache_size",
          1L,
          "last_value",
          lastValue(sequence, context));
    }
  }

  /** Null before the first value, and for a user who may not read the sequence. */
  private @Nullable Long lastValue(SequenceDefinition sequence, ExecutionContext context) {
    String schema = sequence.name().schema();
    AccessControl access = objects.catalog().access();
    String user = context.sessions().rightsOf(context.user());
    SecuredObject object = SecuredObject.of(SecuredObject.Kind.SEQUENCE, sequence.id());
    boolean isReadable =
        !context.sessions().isNarrowed()
            && (!schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)
                || schemas.searchPath().contains(schema))
            && access.has(user, Privilege.USAGE, SecuredObject.schema(schema))
            && (access.has(user, Privilege.USAGE, object)
                || access.has(user, Privilege.SELECT, object));
    return isReadable
            && context.sequencePlace(sequence.id()) instanceof SequencePlace place
            && place.taken()
        ? place.value()
        : null;
  }

  void policies(CatalogRows rows) {
    for (RowPolicy policy : rows.wanted().policies()) {
      TableDefinition table = Objects.requireNonNull(objects.catalog().table(policy.tableId()));
      rows.add(
          "schemaname",
          schemas.shown(table.name().schema()),
          "tablename",
          table.name().name(),
          "policyname",
          policy.name(),
          "permissive",
          policy.permissive() ? "PERMISSIVE" : "RESTRICTIVE",
          "roles",
          policy.roles(),
          "cmd",
          policy.command().name(),
          "qual",
          text(policy.using()),
          "with_check",
          text(policy.check()));
    }
  }

  private @Nullable String text(@Nullable String sql) {
    return sql == null ? null : PostgresText.expression(sql, naming);
  }
}
