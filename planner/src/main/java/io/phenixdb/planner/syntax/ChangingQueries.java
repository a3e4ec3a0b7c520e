package io.phenixdb.planner.syntax;

import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * Detects volatile queries. A volatile WITH query runs once, so that all references see the same
 * rows. Stateless.
 */
public final class ChangingQueries {
  private static final Set<String> FUNCTIONS =
      Set.of(
          "RANDOM",
          "GEN_RANDOM_UUID",
          "NEXTVAL",
          "SETVAL",
          "PG_CANCEL_BACKEND",
          "PG_TERMINATE_BACKEND");

  private ChangingQueries() {}

  /** Whether a query calls for a random number, a new id or the next value of a sequence. */
  public static boolean isOne(SqlNode query) {
    return Calls.anyIn(
        query,
        call ->
            call.getKind() == SqlKind.NEXT_VALUE
                || FUNCTIONS.contains(call.getOperator().getName().toUpperCase(Locale.ROOT)));
  }
}
