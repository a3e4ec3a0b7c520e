package io.phenixdb.planner.syntax.error;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.parser.error.DeepStack;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the work of planning one statement, and gives a deep statement the stack that it needs.
 *
 * <p>Calls of functions are expanded, and some of Calcite's rewrites copy their operands, so
 * nesting can double the work with each level. Every {@link CancelPoint} counts as a step.
 */
public final class PlanningLimits {
  private static final long STEPS = 2_000_000;
  private static final long STEPS_PER_CHARACTER = 200;
  private static final long CHARACTERS_PER_OPERAND = 10;

  /** Calcite takes some kilobytes of stack for each level of a tree. */
  private static final int DEEP_LEVELS = 64;

  private final Runnable cancellation = CancelPoint.current();
  private final long limit;
  private long steps;

  private PlanningLimits(long characters) {
    this.limit = STEPS + STEPS_PER_CHARACTER * characters;
  }

  /**
   * Plans a statement.
   *
   * @param depth the depth of its syntax tree
   * @throws DatabaseException 54001 when it takes too many steps
   */
  public static <T> T within(long characters, int depth, Supplier<T> planning) {
    PlanningLimits limits = new PlanningLimits(characters);
    Supplier<T> counted = () -> CancelPoint.during(limits::step, planning);
    try {
      return depth < DEEP_LEVELS ? counted.get() : DeepStack.run(counted);
    } catch (RuntimeException failure) {
      // Calcite wraps and sometimes replaces what a step has thrown.
      throw limits.steps > limits.limit ? limits.exceeded() : failure;
    }
  }

  /** Plans a copy of a tree that has no text. */
  public static <T> T ofBuilt(Supplier<SqlNode> building, Function<SqlNode, T> planning) {
    SqlNode tree = ofAnyDepth(() -> CopyingShuttle.copy(building.get()));
    long characters = CHARACTERS_PER_OPERAND * ofAnyDepth(() -> size(tree));
    return within(characters, PhenixParser.depth(tree), () -> planning.apply(tree));
  }

  private static long size(@Nullable SqlNode node) {
    long size = 1;
    for (SqlNode child :
        node instanceof SqlCall call
            ? call.getOperandList()
            : node instanceof SqlNodeList list ? list : List.<SqlNode>of()) {
      size += size(child);
    }
    return size;
  }

  /** Binds stored texts, whose depth is not known beforehand. */
  public static <T> T ofAnyDepth(Supplier<T> planning) {
    try {
      return planning.get();
    } catch (StackOverflowError e) {
      return DeepStack.run(planning);
    }
  }

  private void step() {
    if (++steps > limit) {
      throw exceeded();
    }
    cancellation.run();
  }

  private DatabaseException exceeded() {
    return new DatabaseException(
        SqlState.STATEMENT_TOO_COMPLEX,
        "planning the statement takes more than the limit of "
            + limit
            + " steps; nest fewer functions, views or subqueries");
  }
}
