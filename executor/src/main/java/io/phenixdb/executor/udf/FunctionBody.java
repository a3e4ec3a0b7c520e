package io.phenixdb.executor.udf;

import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The code of a {@link JavaFunction}. Several threads may run it at once. It must not use the
 * connection that calls it.
 *
 * <p>An exception fails the statement. A {@link java.sql.SQLException} keeps its SQLSTATE and
 * message. Any other becomes 38000, and is the cause of the error in an embedded database.
 */
public sealed interface FunctionBody {
  /** A scalar function that computes one row at a time. */
  @FunctionalInterface
  non-sealed interface OfRow<R> extends FunctionBody {
    /** The result; null for NULL. */
    @Nullable R apply(Arguments arguments) throws Exception;
  }

  /** A scalar function that computes a batch of rows at a time. */
  @FunctionalInterface
  non-sealed interface OfBatch<R> extends FunctionBody {
    /** Sets the result of each row. */
    void apply(ArgumentBatch arguments, ResultBatch<R> results) throws Exception;
  }

  /** A table function. */
  @FunctionalInterface
  non-sealed interface OfTable<R> extends FunctionBody {
    /**
     * The rows. The database reads the stream up to a batch ahead, and closes it, also if the
     * statement needs only a part or fails.
     */
    Stream<? extends @Nullable R> apply(Arguments arguments) throws Exception;
  }

  /**
   * An aggregate.
   *
   * @param create makes an empty state
   * @param merge adds the second state, which has later rows, to the first; null if states cannot
   *     be merged
   */
  record OfGroups<A extends Aggregator<?>>(Supplier<A> create, @Nullable BiConsumer<A, A> merge)
      implements FunctionBody {}

  /** A scalar function of one argument. */
  @FunctionalInterface
  interface Unary<A, R> {
    /** The result; null for NULL. The argument is null only if it is called on NULL input. */
    @Nullable R apply(A argument) throws Exception;
  }

  /** A scalar function of two arguments. */
  @FunctionalInterface
  interface Binary<A, B, R> {
    /** The result; null for NULL. An argument is null only if it is called on NULL input. */
    @Nullable R apply(A first, B second) throws Exception;
  }
}
