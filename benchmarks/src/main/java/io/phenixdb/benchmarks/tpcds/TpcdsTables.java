package io.phenixdb.benchmarks.tpcds;

import io.trino.tpcds.Results;
import io.trino.tpcds.Session;
import io.trino.tpcds.Table;
import io.trino.tpcds.column.Column;
import io.trino.tpcds.column.ColumnType;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The 24 tables of TPC-DS, without keys and indexes. Stateless. */
public final class TpcdsTables {
  /**
   * The specification gives {@code customer_demographics} 1.9 million rows at every scale. Below
   * this scale factor, which serves tests alone, the table shrinks with the others.
   */
  private static final double TEST_SCALES = 0.1;

  private TpcdsTables() {}

  /** Writes a file for each table; returns the statements that create and load the tables. */
  public static List<String> generate(double scaleFactor, Path directory) throws IOException {
    List<String> statements = new ArrayList<>();
    for (Table table : Table.getBaseTables()) {
      if (table == Table.DBGEN_VERSION) {
        continue;
      }
      Path file = directory.resolve(table.getName() + ".csv").toAbsolutePath();
      write(table, scaleFactor, file);
      statements.add(
          Arrays.stream(table.getColumns())
              .map(TpcdsTables::definition)
              .collect(Collectors.joining(", ", "CREATE TABLE " + table.getName() + " (", ")")));
      statements.add(
          "COPY %s FROM '%s' (FORMAT CSV, DELIMITER '|', HEADER false)"
              .formatted(table.getName(), file));
    }
    return statements;
  }

  private static void write(Table table, double scaleFactor, Path file) throws IOException {
    Session session = Session.getDefaultSession().withScale(scaleFactor).withTable(table);
    long limit =
        table == Table.CUSTOMER_DEMOGRAPHICS && scaleFactor < TEST_SCALES
            ? (long) (session.getScaling().getRowCount(table) * scaleFactor)
            : Long.MAX_VALUE;
    Iterator<List<List<String>>> rows = Results.constructResults(table, session).iterator();
    try (Writer out = Files.newBufferedWriter(file)) {
      for (long row = 0; row < limit && rows.hasNext(); row++) {
        out.write(
            rows.next().getFirst().stream()
                .map(value -> Objects.toString(value, ""))
                .collect(Collectors.joining("|", "", "\n")));
      }
    }
  }

  private static String definition(Column column) {
    ColumnType type = column.getType();
    return column.getName()
        + switch (type.getBase()) {
          case INTEGER, IDENTIFIER -> " INTEGER";
          case DATE -> " DATE";
          case TIME -> " TIME";
          case CHAR, VARCHAR -> " VARCHAR";
          case DECIMAL ->
              " DECIMAL(%s, %s)"
                  .formatted(type.getPrecision().orElseThrow(), type.getScale().orElseThrow());
        };
  }
}
