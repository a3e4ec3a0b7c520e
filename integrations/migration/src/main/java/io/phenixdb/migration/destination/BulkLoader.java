package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.RowSink;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Inserts lines of the text format of {@code COPY} into a table, in the session's transaction. The
 * lines are sent unchanged, many in one statement. Confined to one thread.
 */
public final class BulkLoader implements RowSink {
  private static final int STATEMENT_BYTES = 2 << 20;

  /** A statement may have 16 MiB. A longer row goes as parameters. */
  private static final int LONGEST_LINE_BYTES = 8 << 20;

  private static final Pattern FAILED_LINE = Pattern.compile("line (\\d+) of the data(?:, |: | )");

  private final SqlConnection session;
  private final Table table;
  private final LongConsumer progress;
  private final String statement;
  private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
  private int pendingRows;
  private long rows;

  /** A loader that tells {@code progress} the number of rows after each statement. */
  public BulkLoader(SqlConnection session, Table table, LongConsumer progress) {
    this.session = session;
    this.table = table;
    this.progress = progress;
    this.statement =
        "COPY %s (%s) FROM STDIN;\n"
            .formatted(table.target().sql(), SqlText.identifiers(table.columnNames()));
  }

  @Override
  public void accept(byte[] line) throws SQLException {
    if (line.length > LONGEST_LINE_BYTES) {
      try (TableWriter writer = new TableWriter(session, table)) {
        writer.insert(Row.ofCopyLine(new String(line, StandardCharsets.UTF_8)));
        writer.flush();
      }
      count(1);
      return;
    }
    lines.write(line, 0, line.length);
    pendingRows++;
    if (lines.size() >= STATEMENT_BYTES) {
      flush();
    }
  }

  /** Sends the remaining lines, and returns the number of all rows. */
  public long finish() throws SQLException {
    flush();
    return rows;
  }

  private void flush() throws SQLException {
    if (pendingRows == 0) {
      return;
    }
    String data = lines.toString(StandardCharsets.UTF_8);
    long inserted;
    try {
      inserted = session.execute(statement + data);
    } catch (SQLException e) {
      throw explain(e, data);
    }
    if (inserted != pendingRows) {
      throw new MigrationException(
          "table %s: the target has taken %s of %s rows"
              .formatted(table.source(), inserted, pendingRows));
    }
    count(pendingRows);
    pendingRows = 0;
    lines.reset();
  }

  private void count(long more) {
    rows += more;
    progress.accept(more);
  }

  private MigrationException explain(SQLException failure, String data) {
    String reason = MigrationException.reason(failure);
    Matcher place = FAILED_LINE.matcher(reason);
    if (!place.lookingAt()) {
      return new MigrationException("table " + table.source() + ": " + reason, failure);
    }
    String line = data.lines().skip(Long.parseLong(place.group(1)) - 1).findFirst().orElseThrow();
    String rest = reason.substring(place.end());
    boolean ofValue = rest.startsWith("column ");
    return new MigrationException(
        table.describe(Row.ofCopyLine(line))
            + (ofValue
                ? ", " + rest + ". Correct the value, or copy the column with --as-text."
                : ": " + rest),
        failure);
  }
}
