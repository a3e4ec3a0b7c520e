package io.phenixdb.torture.campaign;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.storage.column.batch.Batch;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/** Runs statements in a session and returns their rows as text. Stateless. */
public final class SessionRows {
  private static final JavaValues VALUES = new JavaValues(ZoneOffset.UTC);

  private SessionRows() {}

  /** The rows of a statement, sorted, with {@code |} between the values. */
  public static List<String> of(Session session, String sql) {
    List<String> rows = new ArrayList<>();
    try (PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      for (Batch batch = result.next(); batch != null; batch = result.next()) {
        rows.addAll(of(batch));
      }
    }
    Collections.sort(rows);
    return rows;
  }

  /** The rows of a batch in the same form, in their order. */
  public static List<String> of(Batch batch) {
    List<String> rows = new ArrayList<>();
    for (int row = 0; row < batch.size(); row++) {
      StringJoiner values = new StringJoiner("|");
      for (int column = 0; column < batch.width(); column++) {
        values.add(String.valueOf(VALUES.toJava(batch.column(column), row)));
      }
      rows.add(values.toString());
    }
    return rows;
  }
}
