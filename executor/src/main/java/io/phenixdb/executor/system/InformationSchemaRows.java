package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.system.postgres.InformationSchemaTexts;
import io.phenixdb.planner.ViewTraits;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.statement.ddl.table.PartitionViews;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Rows of the tables of information_schema that describe schemas, tables and sequences. */
final class InformationSchemaRows {
  private final KeptViewColumns viewColumns;

  InformationSchemaRows(KeptViewColumns viewColumns) {
    this.viewColumns = viewColumns;
  }

  void schemata(Reading reading, RowSink sink) {
    Set<String> schemas = new TreeSet<>(reading.catalog().schemas());
    schemas.add(SystemTableDefinitions.INFORMATION_SCHEMA);
    schemas.add(SystemTableDefinitions.PG_CATALOG);
    schemas.add(SystemTableDefinitions.SYS);
    for (String schema : schemas) {
      SecuredObject object = SecuredObject.schema(schema);
      if (!reading.filtered()
          || (reading.catalog().hasSchema(schema)
              ? reading.sees(object)
              : !schema.equals(SystemTableDefinitions.SYS))) {
        sink.row(reading.database(), reading.schema(schema), reading.owner(object), "UTF8").add();
      }
    }
  }

  void tables(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {

      SchemaMember type = SchemaMember.of(reading.catalog(), Lineage.of(table).typeId());
      sink.row(
              reading.database(),
              reading.schema(table.name().schema()),
              table.name().name(),
              table.isForeign() ? "FOREIGN" : kind(table, "BASE TABLE"),
              table.query() == null ? "YES" : "NO",
              table.comment())
          .set("is_typed", type == null ? "NO" : "YES")
          .set("user_defined_type_catalog", type == null ? null : reading.database())
          .set(
              "user_defined_type_schema",
              type == null ? null : reading.schema(type.name().schema()))
          .set("user_defined_type_name", type == null ? null : type.name().name())
          .add();
    }
    for (ViewDefinition view : reading.views()) {
      sink.row(
              reading.database(),
              reading.schema(view.name().schema()),
              view.name().name(),
              "VIEW",
              sink.needs("is_insertable_into") ? updatable(view, reading) : null,
              null)
          .set("is_typed", "NO")
          .add();
    }
    for (SystemTable table : reading.systemTables()) {
      // Schema tools for PostgreSQL take whatever is no view, outside of its schemas, for their
      // own.
      String type = table.base() ? "BASE TABLE" : "VIEW";
      sink.row(reading.database(), table.schema(), table.name(), type, "NO", null)
          .set("is_typed", "NO")
          .add();
    }
  }

  /** The type of a table, for one that is neither a view nor temporary as given. */
  static String kind(TableDefinition table, String ordinary) {
    if (table.query() != null) {
      return "MATERIALIZED VIEW";
    } else if (table.isForeign()) {
      return "FOREIGN TABLE";
    }
    return table.name().schema().startsWith(PlanningContext.TEMPORARY_SCHEMA_PREFIX)
        ? "LOCAL TEMPORARY"
        : ordinary;
  }

  void columns(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      int position = 1;
      for (ColumnDefinition column : table.columns()) {
        if (column.isHidden()) {
          continue;
        }
        Described described =
            new Described(
                reading.schema(table.name().schema()), table.name().name(), position++, true);
        String time = SystemVersioning.words(table, column);
        addColumn(reading, sink, described, time == null ? column : column.generatedAs(time));
      }
    }
    for (ViewDefinition view : reading.views()) {
      int position = 1;
      boolean updatable =
          sink.needs("is_updatable") && ViewTraits.isUpdatable(view, reading.catalog());
      for (ResultColumn column : viewColumns.of(view, reading.execution())) {
        Described described =
            new Described(
                reading.schema(view.name().schema()),
                view.name().name(),
                position++,
                updatable && !column.column().isEmpty());
        addColumn(
            reading,
            sink,
            described,
            plain(column.label(), column.type(), true).withDomain(column.domainId()));
      }
    }
    for (SystemTable table : reading.systemTables()) {
      int position = 1;
      for (SystemTable.Column column : table.visibleColumns()) {
        Described described = new Described(table.schema(), table.name(), position++, false);
        addColumn(reading, sink, described, plain(column.name(), column.type(), true));
      }
    }
  }

  private record Described(String schema, String table, int position, boolean updatable) {}

  private static ColumnDefinition plain(String name, DataType type, boolean nullable) {
    return new ColumnDefinition(0, name, type, nullable, null, IdentityKind.NONE, 0, null);
  }

  private static void addColumn(
      Reading reading, RowSink sink, Described described, ColumnDefinition column) {
    DataType type = column.type();
    boolean identity = column.identity().isDeclared();

    TypeDefinition domain =
        reading.catalog().type(column.domainId()) instanceof TypeDefinition own
                && own.dimensionsAbove(type) == 0
            ? own
            : null;
    TypeWords words = TypeWords.of(type, reading).declaredAs(column.declaredType());
    SequenceDefinition sequence = identity ? reading.catalog().sequence(column.sequenceId()) : null;
    sink.row(
            reading.database(),
            described.schema(),
            described.table(),
            column.name(),
            described.position(),
            sink.needs("column_default")
                ? InformationSchemaTexts.text(column, reading.catalog())
                : null,
            column.nullable() && (domain == null || domain.nullable()) ? "YES" : "NO",
            words.name(),
            words.length(),
            words.precision(),
            words.radix(),
            words.scale(),
            words.datetimePrecision(),
            type.kind() == TypeKind.VECTOR ? type.precision() : null,
            identity ? "YES" : "NO",
            identity ? column.identity().words() : null,
            column.isGenerated() ? "ALWAYS" : "NEVER",
            column.generationSql() instanceof String sql && !sql.startsWith("ROW ")
                ? InformationSchemaTexts.expression(sql)
                : column.generationSql(),
            described.updatable() ? "YES" : "NO",
            column.comment(),
            domain == null ? null : reading.schema(domain.name().schema()),
            domain == null ? null : domain.name().name(),
            words.udtSchema(),
            words.udtName(),
            domain == null ? null : reading.database(),
            words.udtName() == null ? null : reading.database(),
            words.octets(),
            sequence == null ? null : Long.toString(sequence.start()),
            sequence == null ? null : Long.toString(sequence.increment()),
            sequence == null ? null : Long.toString(sequence.maxValue()),
            sequence == null ? null : Long.toString(sequence.minValue()),
            sequence != null && sequence.cycle() ? "YES" : "NO",
            "NO",
            column.collation() == null ? null : reading.schema(column.collation().name().schema()),
            column.collation() == null ? null : column.collation().name().name())
        .set("interval_type", type.kind() == TypeKind.INTERVAL_MONTH ? "YEAR TO MONTH" : null)
        .set("dtd_identifier", Integer.toString(described.position()))
        .set("collation_catalog", column.collation() == null ? null : reading.database())
        .add();
  }

  static void domains(Reading reading, RowSink sink) {
    for (TypeDefinition domain : reading.catalog().types().values()) {
      if (domain.isDomain()) {
        TypeWords.of(domain.type(), reading)
            .describe(
                sink.row(
                    reading.database(),
                    reading.schema(domain.name().schema()),
                    domain.name().name()),
                "udt",
                reading)
            .set("domain_default", domain.defaultSql())
            .set("dtd_identifier", "1")
            .add();
      }
    }
  }

  void views(Reading reading, RowSink sink) {
    for (ViewDefinition view : reading.views()) {
      ViewDefinition current = PartitionViews.current(view, reading.catalog());
      String updatable =
          sink.needs("is_updatable") || sink.needs("is_insertable_into")
              ? updatable(view, reading)
              : null;
      sink.add(
          reading.database(),
          reading.schema(view.name().schema()),
          view.name().name(),
          sink.needs("view_definition") ? InformationSchemaTexts.text(current) : null,
          view.check() == null ? "NONE" : view.check().name(),
          updatable,
          updatable,
          triggered(view, TriggerDefinition.Event.UPDATE, reading),
          triggered(view, TriggerDefinition.Event.DELETE, reading),
          triggered(view, TriggerDefinition.Event.INSERT, reading));
    }
  }

  private static String updatable(ViewDefinition view, Reading reading) {
    return ViewTraits.isUpdatable(view, reading.catalog()) ? "YES" : "NO";
  }

  private static String triggered(
      ViewDefinition view, TriggerDefinition.Event event, Reading reading) {
    return ViewTraits.hasInsteadOf(view, event, reading.catalog()) ? "YES" : "NO";
  }

  void sequences(Reading reading, RowSink sink) {

    for (SequenceDefinition sequence :
        reading.wanted(reading.catalog().sequences(), "sequence_schema", "sequence_name")) {

      TableDefinition owner =
          sequence.ownerTableId() == 0 ? null : reading.catalog().table(sequence.ownerTableId());
      if (owner != null
          && owner.columns().stream()
              .anyMatch(column ->
                  column.sequenceId() == sequence.id() && column.identity().isDeclared())) {
        continue; // PostgreSQL lists the sequences of serial columns, but not of identity columns.
      }
      if (!reading.sees(SecuredObject.of(SecuredObject.Kind.SEQUENCE, sequence.id()))) {
        continue;
      }
      TypeWords words = TypeWords.of(DataType.of(sequence.kind()), reading);
      sink.add(
          reading.database(),
          reading.schema(sequence.name().schema()),
          sequence.name().name(),
          words.name(),
          sequence.start(),
          sequence.minValue(),
          sequence.maxValue(),
          sequence.increment(),
          sequence.cycle() ? "YES" : "NO",
          owner == null ? null : owner.name().toString(),
          words.precision(),
          2,
          0);
    }
  }

  /** Names in the order of their ordinals, for lists of columns in one text. */
  static String names(TableDefinition table, List<Integer> ordinals) {
    return ordinals.stream()
        .map(ordinal -> table.columns().get(ordinal).name())
        .reduce((left, right) -> left + "," + right)
        .orElse("");
  }
}
