package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.value.codec.StandardTypes;
import io.phenixdb.jdbc.url.Compatibility;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.PgType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.jdbc.value.ValueStyle;
import io.phenixdb.jdbc.wire.DriverFormat;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.RowType;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** The engine's types and result columns in the driver's terms. Confined to the session. */
record ColumnTypes(ValueForms forms, Compatibility compatibility, Supplier<Catalog> catalog) {
  /** Parameters are sent in their Java classes, whichever form results have. */
  ColumnType parameter(DataType type) {
    return layout(type, new ValueForms(forms.session(), DriverFormat.CURRENT))
        .as(describe(type, 0, PostgresType.modifier(type)), ValueStyle.of(compatibility));
  }

  /** The columns of a result whose session has a time zone. */
  ResultColumns columns(String database, List<ResultColumn> columns, ZoneId zone) {
    ValueStyle zoned = new ValueStyle(compatibility.usesPgjdbcClasses(), zone);
    ValueStyle other = ValueStyle.of(compatibility);
    List<ResultColumns.Column> described = new ArrayList<>(columns.size());
    for (ResultColumn column : columns) {
      PgType postgres =
          column.isVoid()
              ? PgType.named("void")
              : describe(column.type(), column.enumerationId(), column.modifier());
      ColumnType type =
          layout(column.type(), forms)
              .as(postgres, postgres.element().equals("timestamptz") ? zoned : other);
      described.add(
          new ResultColumns.Column(
              column.label(),
              type,
              column.nullable(),
              column.schema(),
              column.table(),
              column.column(),
              column.autoIncrement()));
    }
    return ResultColumns.of(database, described);
  }

  private static ColumnType layout(DataType type, ValueForms forms) {
    ValueKind kind = forms.kind(type);
    if (kind == ValueKind.ARRAY) {
      return new ColumnType(
          kind,
          type.precision(),
          type.scale(),
          layout(Objects.requireNonNull(type.component()), forms));
    }
    if (kind == ValueKind.VARCHAR
        && (forms.format() == DriverFormat.TEXTS || forms.converts(type))) {
      return ColumnType.of(kind);
    }
    DataType sized =
        type.precision() == DataType.UNBOUNDED || kind == ValueKind.INTERVAL
            ? StandardTypes.of(type)
            : type;
    return new ColumnType(kind, sized.precision(), sized.scale(), null);
  }

  private PgType describe(DataType type, long enumerationId, int modifier) {
    DataType element = type;
    while (element.component() != null) {
      element = element.component();
    }
    boolean array = type.component() != null;
    if (enumerationId != 0 && catalog.get().type(enumerationId) instanceof TypeDefinition labels) {
      return new PgType(labels.name().name(), 'e', -1, array);
    }
    if (element.enumeration() instanceof EnumType labels) {
      return new PgType(labels.name(), 'e', -1, array);
    }
    if (element.row() instanceof RowType row && row.id() != 0) {
      return new PgType(row.name(), 'c', -1, array);
    }
    return new PgType(
        Objects.requireNonNull(PostgresType.of(element)).typeName(), 'b', modifier, array);
  }
}
