package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rows of information_schema about what views, triggers and columns depend on. */
final class UsageRows {
  private UsageRows() {}

  private static Stream<Reference> references(ViewDefinition view, Reading reading) {
    return reading.catalog().dependencies().bindingsOf(view.id()).stream()
        .flatMap(binding -> binding.references().stream())
        .distinct();
  }

  static @Nullable SchemaMember relation(long id, Reading reading) {
    return reading.catalog().table(id) instanceof TableDefinition table
        ? table
        : reading.catalog().view(id);
  }

  static void viewTables(Reading reading, RowSink sink) {
    for (ViewDefinition view : reading.views("view_schema", "view_name")) {
      for (long id : references(view, reading).map(Reference::objectId).distinct().toList()) {
        if (relation(id, reading) instanceof SchemaMember table) {
          sink.add(
              reading.database(),
              reading.schema(view.name().schema()),
              view.name().name(),
              reading.database(),
              reading.schema(table.name().schema()),
              table.name().name());
        }
      }
    }
  }

  static void viewColumns(Reading reading, RowSink sink) {
    for (ViewDefinition view : reading.views("view_schema", "view_name")) {
      for (Reference used : references(view, reading).toList()) {
        if (!used.name().isEmpty()
            && !used.name().startsWith("$")
            && relation(used.objectId(), reading) instanceof SchemaMember table) {
          sink.add(
              reading.database(),
              reading.schema(view.name().schema()),
              view.name().name(),
              reading.database(),
              reading.schema(table.name().schema()),
              table.name().name(),
              used.name());
        }
      }
    }
  }

  static void viewRoutines(Reading reading, RowSink sink) {
    for (ViewDefinition view : reading.views()) {
      for (Reference used : references(view, reading).toList()) {
        if (reading.catalog().function(used.objectId()) instanceof FunctionDefinition function) {
          sink.add(
              reading.database(),
              reading.schema(view.name().schema()),
              view.name().name(),
              reading.database(),
              reading.schema(function.name().schema()),
              RoutineRows.specificName(function, reading));
        }
      }
    }
  }

  static void columnDomains(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      for (ColumnDefinition column : table.visibleColumns()) {
        if (reading.catalog().type(column.domainId()) instanceof TypeDefinition domain
            && domain.dimensionsAbove(column.type()) == 0) {
          sink.add(
              reading.database(),
              reading.schema(domain.name().schema()),
              domain.name().name(),
              reading.database(),
              reading.schema(table.name().schema()),
              table.name().name(),
              column.name());
        }
      }
    }
  }

  static void columnTypes(Reading reading, RowSink sink, KeptViewColumns viewColumns) {
    for (TableDefinition table : reading.tables()) {
      for (ColumnDefinition column : table.visibleColumns()) {
        columnType(
            reading,
            sink,
            table,
            column.name(),
            TypeWords.of(column.type(), reading).declaredAs(column.declaredType()));
      }
    }
    for (ViewDefinition view : reading.views()) {
      for (ResultColumn column : viewColumns.of(view, reading.execution())) {
        columnType(reading, sink, view, column.label(), TypeWords.of(column.type(), reading));
      }
    }
  }

  private static void columnType(
      Reading reading, RowSink sink, SchemaMember relation, String column, TypeWords type) {
    if (type.udtName() != null) {
      sink.add(
          reading.database(),
          type.udtSchema(),
          type.udtName(),
          reading.database(),
          reading.schema(relation.name().schema()),
          relation.name().name(),
          column);
    }
  }

  static void domainTypes(Reading reading, RowSink sink) {
    for (TypeDefinition domain : reading.catalog().types().values()) {
      if (domain.isDomain() && reading.owns(domain.secured())) {
        TypeWords type = TypeWords.of(domain.type(), reading);
        sink.add(
            reading.database(),
            type.udtSchema(),
            type.udtName(),
            reading.database(),
            reading.schema(domain.name().schema()),
            domain.name().name());
      }
    }
  }

  static void generatingColumns(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      for (ColumnDefinition generated : table.visibleColumns()) {
        if (generated.generationSql() instanceof String sql
            && reading.catalog().binding(table.id(), sql) instanceof Binding binding) {
          binding.references().stream()
              .filter(used -> used.objectId() == table.id() && !used.name().isEmpty())
              .forEach(used ->
                  sink.add(
                      reading.database(),
                      reading.schema(table.name().schema()),
                      table.name().name(),
                      used.name(),
                      generated.name()));
        }
      }
    }
  }

  static void triggeredColumns(Reading reading, RowSink sink) {
    for (TriggerDefinition trigger : reading.catalog().triggers()) {
      QualifiedName table = reading.catalog().relationOf(trigger);
      String schema = reading.schema(table.schema());
      for (String column : trigger.columns()) {
        sink.add(
            reading.database(),
            schema,
            trigger.name(),
            reading.database(),
            schema,
            table.name(),
            column);
      }
    }
  }
}
