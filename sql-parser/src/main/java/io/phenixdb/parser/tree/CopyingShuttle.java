package io.phenixdb.parser.tree;

import io.phenixdb.parser.error.CancelPoint;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/** Copies the calls of a syntax tree; what extends it puts other nodes into the copy. Stateless. */
public class CopyingShuttle extends SqlShuttle {
  /** A copy of a node: Calcite remembers by identity what it found out about one. */
  @SuppressWarnings("unchecked")
  public static <N extends SqlNode> N copy(N node) {
    return (N) Objects.requireNonNull(node.accept(new CopyingShuttle()));
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    CancelPoint.check();
    CallCopyingArgHandler copy = new CallCopyingArgHandler(call, true);
    call.getOperator().acceptCall(this, call, false, copy);
    return copy.result();
  }
}
