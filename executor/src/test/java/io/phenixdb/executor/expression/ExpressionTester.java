package io.phenixdb.executor.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.compiler.ExpressionCompiler;
import io.phenixdb.executor.expression.lock.CancellableWait;
import io.phenixdb.executor.fixture.Values;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.SequencePlace;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.shard.ShardNumbers;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates expressions without a database. */
final class ExpressionTester {
  private static final ExpressionCompiler COMPILER =
      new ExpressionCompiler(plan -> {
        throw new AssertionError("no subqueries here");
      });

  private ExpressionTester() {}

  /** A context with a fixed clock and no transaction. */
  static EvaluationContext context(@Nullable Object... parameters) {
    return new EvaluationContext() {
      @Override
      public String exportSnapshot() {
        throw new UnsupportedOperationException();
      }

      private long next = 1;

      @Override
      public @Nullable Object parameter(int index) {
        return parameters[index];
      }

      @Override
      public DatetimeInput datetimeInput() {
        return new DatetimeInput(zone(), DateOrder.YMD, this::statementStart);
      }

      @Override
      public Instant statementStart() {
        return Instant.parse("2026-03-04T05:06:07.891234Z");
      }

      @Override
      public ShardNumbers shardNumbers(long tableId) {
        throw new UnsupportedOperationException();
      }

      @Override
      public QueryText.Tenants tenants(long indexId, List<ColumnVector> arrays) {
        throw new UnsupportedOperationException();
      }

      @Override
      public TextReader.Prepared textQuery(long indexId, QueryText text) {
        throw new UnsupportedOperationException();
      }

      @Override
      public VectorIndexProbe vectorIndex(String name) {
        throw new UnsupportedOperationException("no transaction");
      }

      @Override
      public LearnedEdges learnedEdges(long graphId, int edgeTable) {
        throw new UnsupportedOperationException("no transaction");
      }

      @Override
      public SessionControl sessions() {
        throw new UnsupportedOperationException("no sessions");
      }

      @Override
      public ZoneId zone() {
        return ZoneOffset.ofHours(2);
      }

      @Override
      public String user() {
        return "alice";
      }

      @Override
      public String sessionUser() {
        return "alice";
      }

      @Override
      public String schema() {
        return "main";
      }

      @Override
      public String schemaName(String schema) {
        return schema;
      }

      @Override
      public CatalogCalls catalogCalls() {
        throw new UnsupportedOperationException("there is no catalog here");
      }

      @Override
      public String catalogName() {
        return "db";
      }

      @Override
      public String version() {
        return "PhenixDB test";
      }

      @Override
      public String settingOrNull(String name) {
        return "";
      }

      @Override
      public long nextSequenceValues(long sequenceId, int count) {
        long first = next;
        next += count * 10L;
        return first;
      }

      @Override
      public void setSequenceValue(long sequenceId, long value, boolean taken) {
        next = taken ? value + 1 : value;
      }

      @Override
      public SequencePlace sequencePlace(long sequenceId) {
        return new SequencePlace(next - 10, true);
      }

      @Override
      public long currentSequenceValue(long sequenceId) {
        return next - 10;
      }

      @Override
      public long lastSequenceValue() {
        return next - 10;
      }

      @Override
      public @Nullable SequenceDefinition sequence(long sequenceId) {
        return null;
      }

      @Override
      public long sequenceIncrement(long sequenceId) {
        return 10;
      }

      @Override
      public void checkCancelled() {}

      @Override
      public CancellableWait cancellation() {
        throw new UnsupportedOperationException();
      }
    };
  }

  static Evaluator compile(Expression expression) {
    return COMPILER.compile(expression);
  }

  static List<Object> evaluate(Expression expression, Batch input) {
    return Values.column(COMPILER.compile(expression).evaluate(input, context()));
  }

  /** The value of an expression without columns. */
  static Object value(Expression expression) {
    return evaluate(expression, Evaluator.ONE_ROW).getFirst();
  }

  static void assertFails(SqlState state, Expression expression) {
    DatabaseException failure =
        assertThrows(DatabaseException.class, () -> value(expression), expression::toString);
    assertEquals(state, failure.state(), failure.getMessage());
  }
}
