package io.phenixdb.executor.system.postgres;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.ValuePrinter;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Gives the storage engine the texts for its messages. Stateless. */
public final class ErrorTexts implements ValuePrinter {
  @Override
  public String text(ColumnVector column, int row) {
    return requireNonNull(ValueText.standard(column, row, ZoneOffset.UTC));
  }

  @Override
  public String postgresText(ColumnVector column, int row, ZoneId zone) {
    return requireNonNull(ValueText.of(column, row, TextOutput.postgres(zone)));
  }

  @Override
  public String postgresName(String name) {
    return SchemaNames.quoted(name);
  }

  @Override
  public String postgresExpression(String sql) {
    return InformationSchemaTexts.expression(sql);
  }
}
