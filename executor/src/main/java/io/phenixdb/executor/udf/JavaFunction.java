package io.phenixdb.executor.udf;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a function that SQL can call: its name, its types and its code. Immutable.
 *
 * <pre>{@code
 * FunctionRegistry.of(connection).register(
 *     JavaFunction.scalar("slug", VARCHAR, VARCHAR, text -> text.replace(' ', '-')).immutable());
 * }</pre>
 *
 * <p>By default a function is volatile and strict. A strict function is not called if an argument
 * is NULL: a scalar function is then NULL, an aggregate skips the row, and a table function has no
 * rows.
 */
public final class JavaFunction {
  /** For how long equal arguments give equal results. */
  public enum Volatility {
    /** Always, so indexes and generated columns may store the results. */
    IMMUTABLE,
    /** Within one statement. */
    STABLE,
    /** Never. The function is called for each row, and may have side effects. */
    VOLATILE
  }

  private record Signature(
      String name,
      List<SqlType<?>> parameters,
      @Nullable SqlType<?> result,
      List<TableColumn> columns) {
    Signature {
      name = name.toLowerCase(Locale.ROOT);
      parameters = List.copyOf(parameters);
      columns = List.copyOf(columns);
    }
  }

  private final Signature signature;
  private final FunctionBody body;
  private final Volatility volatility;
  private final boolean strict;
  private final boolean variadic;

  private JavaFunction(
      Signature signature,
      FunctionBody body,
      Volatility volatility,
      boolean strict,
      boolean variadic) {
    this.signature = signature;
    this.body = requireNonNull(body, "body");
    this.volatility = volatility;
    this.strict = strict;
    this.variadic = variadic;
  }

  private static JavaFunction of(
      String name, List<SqlType<?>> parameters, SqlType<?> result, FunctionBody body) {
    Signature signature =
        new Signature(name, parameters, requireNonNull(result, "result"), List.of());
    return new JavaFunction(signature, body, Volatility.VOLATILE, true, false);
  }

  /** A scalar function of one argument. */
  @SuppressWarnings("NullAway") // only a function that is called on NULL input gets null
  public static <A, R> JavaFunction scalar(
      String name, SqlType<A> parameter, SqlType<R> result, FunctionBody.Unary<A, R> body) {
    requireNonNull(body, "body");
    FunctionBody.OfRow<R> ofRow = row -> body.apply(row.getOrNull(0, parameter));
    return of(name, List.of(parameter), result, ofRow);
  }

  /** A scalar function of two arguments. */
  @SuppressWarnings("NullAway") // only a function that is called on NULL input gets null
  public static <A, B, R> JavaFunction scalar(
      String name,
      SqlType<A> first,
      SqlType<B> second,
      SqlType<R> result,
      FunctionBody.Binary<A, B, R> body) {
    requireNonNull(body, "body");
    FunctionBody.OfRow<R> ofRow =
        row -> body.apply(row.getOrNull(0, first), row.getOrNull(1, second));
    return of(name, List.of(first, second), result, ofRow);
  }

  /** A scalar function of any number of arguments, which also sees its {@link CallContext}. */
  public static <R> JavaFunction scalar(
      String name, List<SqlType<?>> parameters, SqlType<R> result, FunctionBody.OfRow<R> body) {
    return of(name, parameters, result, body);
  }

  /** A scalar function that computes a batch of rows in one call. */
  public static <R> JavaFunction vectorized(
      String name, List<SqlType<?>> parameters, SqlType<R> result, FunctionBody.OfBatch<R> body) {
    return of(name, parameters, result, body);
  }

  /**
   * An aggregate, which is also a window function. One thread computes each group. Equal rows in
   * equal order must give equal results, so it is stable by default.
   *
   * @param parameters at least one
   */
  public static <R> JavaFunction aggregate(
      String name,
      List<SqlType<?>> parameters,
      SqlType<R> result,
      Supplier<? extends Aggregator<R>> create) {
    return ofGroups(
        name, parameters, result, new FunctionBody.OfGroups<>(requireNonNull(create), null));
  }

  /**
   * An aggregate whose groups several threads may compute in parts.
   *
   * @param merge adds the second state, which has later rows, to the first
   */
  public static <R, A extends Aggregator<R>> JavaFunction aggregate(
      String name,
      List<SqlType<?>> parameters,
      SqlType<R> result,
      Supplier<A> create,
      BiConsumer<A, A> merge) {
    return ofGroups(
        name,
        parameters,
        result,
        new FunctionBody.OfGroups<>(requireNonNull(create), requireNonNull(merge)));
  }

  private static JavaFunction ofGroups(
      String name, List<SqlType<?>> parameters, SqlType<?> result, FunctionBody body) {
    if (parameters.isEmpty()) {
      throw new IllegalArgumentException("the aggregate " + name + " needs a parameter");
    }
    return of(name, parameters, result, body).stable();
  }

  /** A table function with one column, which has the function's name. */
  public static <R> JavaFunction table(
      String name, List<SqlType<?>> parameters, SqlType<R> result, FunctionBody.OfTable<R> body) {
    return of(name, parameters, result, body);
  }

  /** A table function whose rows are arrays with a value, or null, for each column. */
  public static JavaFunction table(
      String name,
      List<SqlType<?>> parameters,
      List<TableColumn> columns,
      FunctionBody.OfTable<@Nullable Object[]> body) {
    if (columns.isEmpty()
        || columns.stream().map(TableColumn::name).distinct().count() < columns.size()) {
      throw new IllegalArgumentException(
          "the table function " + name + " needs columns with distinct names");
    }
    Signature signature = new Signature(name, parameters, null, columns);
    return new JavaFunction(signature, body, Volatility.VOLATILE, true, false);
  }

  /**
   * The same function, with the promise that its result depends only on its arguments. If a new
   * version gives other results, the indexes and generated columns that call it must be recreated.
   */
  public JavaFunction immutable() {
    return new JavaFunction(signature, body, Volatility.IMMUTABLE, strict, variadic);
  }

  /** The same function, with the promise that its results do not change within a statement. */
  public JavaFunction stable() {
    return new JavaFunction(signature, body, Volatility.STABLE, strict, variadic);
  }

  /** The same function, which is also called if arguments are NULL. */
  public JavaFunction calledOnNullInput() {
    return new JavaFunction(signature, body, volatility, false, variadic);
  }

  /** The same function, whose last parameter takes one or more arguments. */
  public JavaFunction variadic() {
    if (parameters().isEmpty()) {
      throw new IllegalStateException(name() + " has no parameter to repeat");
    }
    return new JavaFunction(signature, body, volatility, strict, true);
  }

  /** Its name in lower case. */
  public String name() {
    return signature.name();
  }

  /** The types of its parameters. */
  public List<SqlType<?>> parameters() {
    return signature.parameters();
  }

  /** The type of its result; null if it has {@link #columns}. */
  public @Nullable SqlType<?> result() {
    return signature.result();
  }

  /** The columns of a table function that declares them; else empty. */
  public List<TableColumn> columns() {
    return signature.columns();
  }

  /** Its code. */
  public FunctionBody body() {
    return body;
  }

  /** For how long its results stay the same. */
  public Volatility volatility() {
    return volatility;
  }

  /** Whether it is not called if an argument is NULL. */
  public boolean isStrict() {
    return strict;
  }

  /** Whether its last parameter takes one or more arguments. */
  public boolean isVariadic() {
    return variadic;
  }

  @Override
  public String toString() {
    return parameters().stream()
        .map(SqlType::name)
        .collect(Collectors.joining(", ", name() + "(", variadic ? " ...)" : ")"));
  }
}
