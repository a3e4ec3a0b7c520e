package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.executor.value.codec.IntervalStyle;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.PgType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Dialect;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.RowType;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The forms for {@code compatibility=postgresql}: PostgreSQL's types, and its text of all values
 * other than integers and bytes.
 */
record PostgresForms(Session session, Supplier<Catalog> catalog) implements ValueForms {
  @Override
  public ColumnType parameter(DataType type) {
    return ColumnTypes.of(type, true).as(describe(type, 0));
  }

  @Override
  public ResultColumns columns(String database, List<ResultColumn> columns) {
    return ColumnTypes.columns(database, columns, this::typeOf);
  }

  private ColumnType typeOf(ResultColumn column) {
    DataType type = column.type();
    ColumnType layout =
        converts(type) || type.isCharacter()
            ? ColumnType.of(ValueKind.VARCHAR)
            : ColumnTypes.of(type, true);
    return layout.as(
        column.isVoid() ? PgType.named("void") : describe(type, column.enumerationId()));
  }

  private PgType describe(DataType type, long enumerationId) {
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
        Objects.requireNonNull(PostgresType.of(element)).typeName(),
        'b',
        PostgresType.modifier(element),
        array);
  }

  @Override
  public boolean converts(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, CHAR, VARCHAR, VARBINARY -> false;
      default -> true;
    };
  }

  @Override
  public ColumnVector convert(ColumnVector column) {
    TextOutput output =
        new TextOutput(
            Dialect.POSTGRESQL,
            session.zone(),
            DateStyle.DEFAULT,
            IntervalStyle.of(session.option(SettingDefinition.INTERVAL_STYLE)),
            false);
    ColumnBuilder texts = new ColumnBuilder(DataType.VARCHAR, column.size());
    for (int row = 0; row < column.size(); row++) {
      String text = ValueText.of(column, row, output);
      if (text == null) {
        texts.appendNull();
      } else {
        texts.appendString(text);
      }
    }
    return texts.build();
  }
}
