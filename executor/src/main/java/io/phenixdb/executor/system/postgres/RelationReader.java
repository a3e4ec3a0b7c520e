package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.graph.GraphText;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes objects as pg_class lists them. */
final class RelationReader {
  static final List<Relation> SYSTEM_TABLES =
      SystemTableDefinitions.all().stream().map(RelationReader::systemTable).toList();

  private static final List<Attribute> SEQUENCE_COLUMNS =
      Attribute.of(
          List.of(
              new ColumnDefinition(1, "last_value", DataType.BIGINT, false),
              new ColumnDefinition(2, "log_cnt", DataType.BIGINT, false),
              new ColumnDefinition(3, "is_called", DataType.BOOLEAN, false)),
          CatalogVersion.empty());

  private final Catalog catalog;
  private final ColumnsOfView columnsOfView;

  /** Tells the columns of a view; none when something that it needs does not exist any more. */
  @FunctionalInterface
  interface ColumnsOfView {
    List<ResultColumn> of(ViewDefinition view);
  }

  RelationReader(Catalog catalog, ColumnsOfView columnsOfView) {
    this.catalog = catalog;
    this.columnsOfView = columnsOfView;
  }

  /** The relation of a member; null for a function and for a type that is not composite. */
  @Nullable Relation read(SchemaMember member) {
    return switch (member) {
      case TableDefinition table -> table(table);
      case ViewDefinition view -> view(view);
      case SequenceDefinition sequence ->
          relation(
              sequence.id(),
              sequence.name(),
              Relation.SEQUENCE,
              Kind.SEQUENCE,
              SEQUENCE_COLUMNS,
              null);
      case PropertyGraphDefinition graph ->
          relation(
              graph.id(),
              graph.name(),
              Relation.GRAPH,
              Kind.GRAPH,
              List.of(),
              new GraphText(catalog).of(graph));
      case TypeDefinition type when !type.isDomain() && type.type().row() instanceof RowType row ->
          composite(type, row);
      default -> null;
    };
  }

  private static Relation relation(
      long id,
      QualifiedName name,
      char kind,
      Kind secured,
      List<Attribute> columns,
      @Nullable String sql) {
    return new Relation(
        ObjectIds.of(id), name, kind, SecuredObject.of(secured, id), columns, null, sql, null);
  }

  private Relation table(TableDefinition table) {
    return new Relation(
        ObjectIds.of(table.id()),
        table.name(),
        table.isForeign()
            ? Relation.FOREIGN_TABLE
            : table.query() != null
                ? Relation.MATERIALIZED_VIEW
                : PartitionTable.level(table) == null ? Relation.TABLE : Relation.PARTITIONED_TABLE,
        SecuredObject.of(catalog.view(table.id()) == null ? Kind.TABLE : Kind.VIEW, table.id()),
        Attribute.of(table.columns(), catalog),
        table,
        table.query(),
        table.comment());
  }

  private Relation view(ViewDefinition view) {
    List<Attribute> columns = new ArrayList<>();
    for (ResultColumn column : columnsOfView.of(view)) {
      columns.add(column(columns.size() + 1, column));
    }
    return relation(
        view.id(),
        view.name(),
        Relation.VIEW,
        Kind.VIEW,
        columns,
        PartitionConditions.queryOf(view, catalog));
  }

  private Attribute column(int number, ResultColumn column) {
    if (column.domainId() != 0) {
      return Attribute.of(number, column.label(), column.type(), column.domainId(), catalog);
    }
    TableDefinition table = catalog.table(new QualifiedName(column.schema(), column.table()));
    int ordinal = table == null ? -1 : table.columnOrdinal(column.column());
    if (table != null && ordinal >= 0) {
      // A result has the labels of an enumeration as texts.
      DataType stored = table.columns().get(ordinal).type();
      if (stored.enumeration() != null && stored.shown().equals(column.type())) {
        return Attribute.of(number, column.label(), stored, 0, catalog);
      }
    }
    return Attribute.plain(number, column.label(), PostgresType.oid(column.type()), column.type());
  }

  private Relation composite(TypeDefinition type, RowType row) {
    List<Attribute> columns = new ArrayList<>();
    for (RowType.Field field : row.fields()) {
      columns.add(
          Attribute.of(columns.size() + 1, field.name(), field.type(), field.domainId(), catalog));
    }
    return new Relation(
        ObjectIds.of(type.id()),
        type.name(),
        Relation.COMPOSITE,
        type.secured(),
        columns,
        null,
        null,
        null);
  }

  static Relation index(TableIndex index) {
    List<Attribute> columns = new ArrayList<>();
    List<String> names = InheritedIndexes.words(index.columns(), null);
    for (ColumnDefinition key : index.columns()) {
      columns.add(
          Attribute.plain(
              columns.size() + 1,
              names.get(columns.size()),
              PostgresType.oid(key.type()),
              key.type()));
    }
    return new Relation(
        index.oid(),
        index.name(),
        index.isPartitioned() ? Relation.PARTITIONED_INDEX : Relation.INDEX,
        null,
        columns,
        null,
        null,
        null);
  }

  private static Relation systemTable(SystemTable table) {
    List<Attribute> columns = new ArrayList<>();
    for (SystemTable.Column column : table.visibleColumns()) {
      columns.add(Attribute.of(columns.size() + 1, table, column));
    }
    return new Relation(
        table.oid(),
        new QualifiedName(table.schema(), table.name()),
        table.base() ? Relation.TABLE : Relation.VIEW,
        null,
        columns,
        null,
        null,
        null);
  }
}
