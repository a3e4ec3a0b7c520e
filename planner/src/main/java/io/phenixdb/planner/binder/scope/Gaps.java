package io.phenixdb.planner.binder.scope;

import java.util.Collection;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.jspecify.annotations.Nullable;

/** The gap filling of a query, as the expressions of that query see it. */
public interface Gaps {
  /** The value of TIME_BUCKET_GAPFILL, LOCF or INTERPOLATE; null for any other call. */
  @Nullable RexNode call(SqlCall call, Scope scope);

  /** The result of an aggregate. If it is one of this query, it is NULL in an empty bucket. */
  RexNode aggregate(RexNode result);

  /** The columns that are computed from the filled rows. */
  Collection<RexInputRef> columns();
}
