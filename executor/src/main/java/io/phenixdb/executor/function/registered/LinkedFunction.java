package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.udf.FunctionBody;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.udf.SqlType;
import io.phenixdb.executor.udf.TableColumn;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A {@link JavaFunction} with the conversions of its types. Immutable and thread-safe. */
public final class LinkedFunction {
  private static final Pattern ERROR_CODE = Pattern.compile("(?!00)[0-9A-Z]{5}");

  private final JavaFunction definition;
  private final List<JavaType> parameters;

  /** Its result, or its columns. */
  private final List<JavaType> results;

  private final DataType valueType;

  /** Links a definition; 42704 if it has an unknown type. */
  public LinkedFunction(JavaFunction definition) {
    this.definition = definition;
    this.parameters = definition.parameters().stream().map(JavaType::of).toList();
    if (definition.result() instanceof SqlType<?> result) {
      this.results = List.of(JavaType.of(result));
      this.valueType = results.getFirst().type();
    } else {
      List<TableColumn> columns = definition.columns();
      this.results = columns.stream().map(column -> JavaType.of(column.type())).toList();
      List<RowType.Field> fields = new ArrayList<>();
      for (int i = 0; i < columns.size(); i++) {
        fields.add(new RowType.Field(columns.get(i).name(), results.get(i).type()));
      }
      this.valueType = DataType.of(RowType.of(fields));
    }
  }

  /** The implementation of a function that a plan calls. */
  public static LinkedFunction of(RegisteredFunction function) {
    return (LinkedFunction) function.implementation();
  }

  /** What the program has defined. */
  public JavaFunction definition() {
    return definition;
  }

  /** The type of its result, or of one row of a table function. */
  public DataType valueType() {
    return valueType;
  }

  /** The arguments that it takes. */
  public Parameters parameters() {
    return new Parameters(
        parameters.stream().map(JavaType::type).toList(),
        parameters.size(),
        definition.isVariadic());
  }

  /** The function as the planner sees it. */
  RegisteredFunction declared() {
    RegisteredFunction.Kind kind =
        switch (definition.body()) {
          case FunctionBody.OfRow<?> _, FunctionBody.OfBatch<?> _ -> RegisteredFunction.Kind.SCALAR;
          case FunctionBody.OfGroups<?> _ -> RegisteredFunction.Kind.AGGREGATE;
          case FunctionBody.OfTable<?> _ -> RegisteredFunction.Kind.TABLE;
        };
    boolean table = kind == RegisteredFunction.Kind.TABLE;
    Stability stability =
        switch (definition.volatility()) {
          case IMMUTABLE -> Stability.IMMUTABLE;
          case STABLE -> Stability.STATEMENT;
          // A query with effects runs to its end, but a stream is read only as far as it is needed.
          case VOLATILE -> table ? Stability.CALL : Stability.EFFECT;
        };
    return new RegisteredFunction(
        definition.name(),
        signature(kind),
        kind,
        parameters(),
        table ? DataType.array(valueType) : valueType,
        definition.isStrict(),
        stability,
        this);
  }

  /** Stored definitions contain this text, so its form must not change. */
  private String signature(RegisteredFunction.Kind kind) {
    String result =
        definition.result() instanceof SqlType<?> type
            ? type.name()
            : definition.columns().stream()
                .map(column -> column.name() + " " + column.type().name())
                .collect(Collectors.joining(", ", "(", ")"));
    return definition.parameters().stream()
            .map(SqlType::name)
            .collect(
                Collectors.joining(
                    ", ", definition.name() + "(", definition.isVariadic() ? " ...)" : ")"))
        + switch (kind) {
          case SCALAR -> " returns ";
          case AGGREGATE -> " returns aggregate ";
          case TABLE -> " returns setof ";
        }
        + result;
  }

  /** The type of an argument; those beyond the last parameter have its type. */
  JavaType parameter(int argument) {
    return parameters.get(Math.min(argument, parameters.size() - 1));
  }

  /** The type of the result of a function that declares no columns. */
  JavaType result() {
    return results.getFirst();
  }

  /** A result, or a row of a table function, in the layout of {@link #valueType}. */
  public @Nullable Object toLayout(@Nullable Object value) {
    if (definition.columns().isEmpty()) {
      return result().toLayout(value, definition);
    }
    if (!(value instanceof Object[] row) || row.length != results.size()) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "each row of the Java function %s must be an array of %s values"
              .formatted(definition, results.size()));
    }
    @Nullable Object[] fields = new @Nullable Object[row.length];
    Arrays.setAll(fields, i -> results.get(i).toLayout(row[i], definition));
    return RowCodec.box(fields, valueType);
  }

  /** The error of the statement for what the function's code has thrown. */
  public DatabaseException failure(Throwable thrown, EvaluationContext context) {
    if (thrown instanceof VirtualMachineError exhausted) {
      throw exhausted;
    } else if (thrown instanceof DatabaseException known) {
      return known;
    } else if (thrown instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    context.checkCancelled(); // The function may have wrapped the cancellation.
    if (thrown instanceof SQLException error
        && error.getSQLState() instanceof String code
        && ERROR_CODE.matcher(code).matches()) {
      return new DatabaseException(stateOf(code), String.valueOf(error.getMessage()), error)
          .raised(code, null);
    }
    return new DatabaseException(
        SqlState.EXTERNAL_ROUTINE_EXCEPTION,
        "the Java function " + definition + " failed: " + thrown,
        thrown);
  }

  /** Other codes reach the client, but must not make the engine retry or end anything. */
  private static SqlState stateOf(String code) {
    return Arrays.stream(SqlState.values())
        .filter(state -> state.isCausedByValues() || state == SqlState.FEATURE_NOT_SUPPORTED)
        .filter(state -> state.code().equals(code))
        .findFirst()
        .orElse(SqlState.EXTERNAL_ROUTINE_EXCEPTION);
  }

  @Override
  public String toString() {
    return definition.toString();
  }
}
