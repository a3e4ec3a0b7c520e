package io.phenixdb.jdbc.spi;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first executions of a batch whose statements return rows. The receiver closes their cursors.
 *
 * @param failure that of the execution after these, or null
 * @param leftOpen whether the database has turned auto-commit off for the batch and could not
 *     finish it in one answer. The caller then ends the transaction and turns auto-commit on again.
 */
public record BatchPart(
    List<Execution> executions, @Nullable SQLException failure, boolean leftOpen) {
  public BatchPart {
    executions = List.copyOf(executions);
  }

  /** An execution for each list that was {@linkplain DatabaseMeta#insertTogether inserted}. */
  public static List<Execution> ofEach(Execution together) {
    List<Execution> each = new ArrayList<>();
    each.add(new Execution(1, together.rows(), true, together.warnings()));
    Execution later = new Execution(1, null, false, List.of());
    while (each.size() < together.updateCount()) {
      each.add(later);
    }
    return each;
  }
}
