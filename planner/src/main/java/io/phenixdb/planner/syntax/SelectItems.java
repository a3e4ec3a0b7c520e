package io.phenixdb.planner.syntax;

import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/** The items of a select list. Stateless. */
public final class SelectItems {
  private SelectItems() {}

  /** Whether an item has a star that stands for columns. */
  public static boolean isStar(SqlNode item) {
    // COUNT(*) has a star of its own.
    Predicate<SqlCall> entered =
        call -> !call.isA(SqlKind.QUERY) && !(call.getOperator() instanceof SqlFunction);
    return Calls.find(item, SqlIdentifier.class, entered).stream().anyMatch(SqlIdentifier::isStar);
  }
}
