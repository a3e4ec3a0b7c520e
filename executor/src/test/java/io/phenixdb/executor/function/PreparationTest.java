package io.phenixdb.executor.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.ParameterEvaluator;
import io.phenixdb.executor.fixture.Values;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PreparationTest {
  private static final Evaluator COLUMN = new ColumnEvaluator(0, DataType.VARCHAR);
  private static final Evaluator PARAMETER = new ParameterEvaluator(0, DataType.VARCHAR);

  private final List<String> read = new ArrayList<>();
  private String suffix = "!";

  private record Suffixing(List<String> read, String suffix, boolean isThreadSafe)
      implements Preparation.OfText<String> {
    @Override
    public String read(String text) {
      read.add(text);
      if (text.equals("bad")) {
        throw Errors.invalidArgument("bad text");
      }
      return text + suffix;
    }
  }

  private Evaluator call(Evaluator argument, boolean threadSafe) {
    Supplier<Suffixing> preparation = () -> new Suffixing(read, suffix, threadSafe);
    return new RowCall(
        args -> (row, out) -> out.appendString(args.prepared(1, row, preparation.get())),
        List.of(COLUMN, argument),
        DataType.VARCHAR,
        true,
        true);
  }

  private static List<Object> run(Evaluator call, String parameter, String... rows) {
    ColumnBuilder column = new ColumnBuilder(DataType.VARCHAR);
    for (String row : rows) {
      column.appendStringOrNull(row);
    }
    EvaluationContext context =
        (EvaluationContext)
            Proxy.newProxyInstance(
                EvaluationContext.class.getClassLoader(),
                new Class<?>[] {EvaluationContext.class},
                (_, _, _) -> parameter.getBytes(StandardCharsets.UTF_8));
    return Values.column(call.evaluate(Batch.of(rows.length, column.build()), context));
  }

  @Test
  void aConstantIsPreparedOnceForAllRowsAndExecutions() {
    Evaluator call = call(PARAMETER, true);
    assertEquals(List.of("a!", "a!"), run(call, "a", "x", "y"));
    assertEquals(List.of("a!"), run(call, "a", "z"));
    assertEquals(List.of("b!"), run(call, "b", "z"));
    assertEquals(List.of("a", "b"), read);
  }

  @Test
  void aColumnIsPreparedWhereItChanges() {
    assertEquals(
        List.of("a!", "a!", "ab!", "!", "!"), run(call(COLUMN, true), "", "a", "a", "ab", "", ""));
    assertEquals(List.of("a", "ab", ""), read);
  }

  @Test
  void otherOptionsPrepareTheSameTextAgain() {
    Evaluator call = call(PARAMETER, true);
    assertEquals(List.of("a!"), run(call, "a", "x"));
    suffix = "?";
    assertEquals(List.of("a?"), run(call, "a", "x"));
  }

  @Test
  void whatThreadsCannotShareIsPreparedForEachBatch() {
    Evaluator call = call(PARAMETER, false);
    run(call, "a", "x", "y");
    run(call, "a", "x", "y");
    assertEquals(List.of("a", "a"), read);
  }

  @Test
  void aBadTextFailsEachTimeButOnlyForARowThatNeedsIt() {
    Evaluator call = call(PARAMETER, true);
    run(call, "bad", null, null);
    assertEquals(List.of(), read);
    assertThrows(DatabaseException.class, () -> run(call, "bad", "x"));
    assertThrows(DatabaseException.class, () -> run(call, "bad", "x"));
  }
}
