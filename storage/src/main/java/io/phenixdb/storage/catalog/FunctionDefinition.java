package io.phenixdb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A function or procedure that users have defined. Immutable.
 *
 * @param id unique among all catalog objects, never used again
 * @param parameters as they were declared, output parameters included
 * @param result the type of its value in SQL: {@value #VOID} for none, {@value #RECORD} for several
 *     output parameters; null for a trigger function, and where it has {@code columns}
 * @param columns those of RETURNS TABLE, or empty
 * @param rows whether it returns any number of rows, not one value or row
 * @param body as its creator wrote it
 * @param strict whether it is NULL when an argument is
 * @param options null for {@link Options#DEFAULT}; see {@link #traits}
 */
public record FunctionDefinition(
    long id,
    QualifiedName name,
    List<Parameter> parameters,
    @Nullable String result,
    List<Parameter> columns,
    boolean rows,
    Language language,
    String body,
    boolean strict,
    @Nullable String comment,
    @Nullable Options options)
    implements SchemaMember {
  /** The result of a function that returns nothing, and of a procedure. */
  public static final String VOID = "void";

  /** The result of a function with several output parameters. */
  public static final String RECORD = "record";

  public FunctionDefinition {
    parameters = List.copyOf(parameters);
    columns = List.copyOf(columns);
    options = Options.DEFAULT.equals(options) ? null : options;
  }

  /**
   * A parameter, or a column of the result.
   *
   * @param name empty for a parameter without one
   * @param type in SQL
   * @param defaultSql what stands for an argument that is left out, or null
   * @param mode null for IN
   */
  public record Parameter(
      String name, String type, @Nullable String defaultSql, @Nullable Mode mode) {
    /** Whether the caller gets its last value. */
    public boolean isOutput() {
      return mode == Mode.OUT || mode == Mode.INOUT;
    }

    /** The same with another type. */
    public Parameter withType(String other) {
      return new Parameter(name, other, defaultSql, mode);
    }
  }

  /** How a parameter is passed, unless it is IN. */
  public enum Mode {
    OUT,
    INOUT,
    /** An array that takes the remaining arguments. */
    VARIADIC
  }

  /** What a body is written in. */
  public enum Language {
    SQL,
    PLPGSQL
  }

  /** What the creator promises about the results. */
  public enum Volatility {
    IMMUTABLE,
    STABLE,
    VOLATILE
  }

  /**
   * How a function runs.
   *
   * @param procedure whether CALL runs it, and no expression
   * @param volatility null where none was declared
   * @param definer whether it runs with the privileges of its owner
   * @param settings the values that settings have while it runs
   * @param restricted whether EXECUTE was revoked from PUBLIC
   * @param aggregate null unless it is an aggregate, which has no body
   * @param standardBody whether the body is one query after RETURN or BEGIN ATOMIC, which is bound
   *     once
   * @param looseJson whether the body has JSON operators, and was written for the precedence that
   *     they have in statements
   */
  public record Options(
      boolean procedure,
      @Nullable Volatility volatility,
      boolean definer,
      Map<String, String> settings,
      boolean restricted,
      @Nullable AggregateDefinition aggregate,
      boolean standardBody,
      boolean looseJson) {
    /** Those of a function that declares none. */
    public static final Options DEFAULT =
        new Options(false, null, false, Map.of(), false, null, false, false);

    public Options {
      settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** The same with EXECUTE revoked from PUBLIC, or granted to it. */
    public Options restricted(boolean wanted) {
      return new Options(
          procedure, volatility, definer, settings, wanted, aggregate, standardBody, looseJson);
    }

    private Options withTypes(UnaryOperator<String> type) {
      return aggregate == null
          ? this
          : new Options(
              procedure,
              volatility,
              definer,
              settings,
              restricted,
              aggregate.withStateType(type.apply(aggregate.stateType())),
              false,
              false);
    }
  }

  /** Its options. */
  public Options traits() {
    return options == null ? Options.DEFAULT : options;
  }

  /** Whether only triggers call it. */
  public boolean isOfTriggers() {
    return result == null && columns.isEmpty();
  }

  /** Whether it may change the database. */
  public boolean isVolatile() {
    return traits().volatility() == null || traits().volatility() == Volatility.VOLATILE;
  }

  /** Whether its result may depend on the rows of tables: it is not declared IMMUTABLE. */
  public boolean mayReadTables() {
    return traits().volatility() != Volatility.IMMUTABLE;
  }

  /** The parameters that a call has arguments for. A CALL has some for output parameters, too. */
  public List<Parameter> inputs() {
    return traits().procedure()
        ? parameters
        : parameters.stream().filter(each -> each.mode() != Mode.OUT).toList();
  }

  /** The columns of RETURNS TABLE, or else the output parameters. */
  public List<Parameter> outputs() {
    return columns.isEmpty() ? parameters.stream().filter(Parameter::isOutput).toList() : columns;
  }

  /** The same under another name. */
  public FunctionDefinition named(QualifiedName other) {
    return new FunctionDefinition(
        id, other, parameters, result, columns, rows, language, body, strict, comment, options);
  }

  /** The same with other options. */
  public FunctionDefinition with(boolean isStrict, Options other) {
    return new FunctionDefinition(
        id, name, parameters, result, columns, rows, language, body, isStrict, comment, other);
  }

  /** The same with another body. */
  public FunctionDefinition withBody(String other) {
    return new FunctionDefinition(
        id, name, parameters, result, columns, rows, language, other, strict, comment, options);
  }

  /** The same with another comment. */
  public FunctionDefinition withComment(@Nullable String other) {
    return new FunctionDefinition(
        id, name, parameters, result, columns, rows, language, body, strict, other, options);
  }

  /** The same with each type of its parameters and its result replaced. */
  public FunctionDefinition withTypes(UnaryOperator<String> type) {
    UnaryOperator<Parameter> typed = each -> each.withType(type.apply(each.type()));
    return new FunctionDefinition(
        id,
        name,
        parameters.stream().map(typed).toList(),
        result == null ? null : type.apply(result),
        columns.stream().map(typed).toList(),
        rows,
        language,
        body,
        strict,
        comment,
        traits().withTypes(type));
  }

  /** Whether a text may hold one of the operators that access JSON values. */
  public static boolean hasJsonOperator(String text) {
    return text.contains("->") || text.contains("#>") || text.contains("#-");
  }

  /** Whether the JSON operators in its body bind as tightly as multiplication. */
  public boolean bindsJsonTightly() {
    // The block of a DO statement has no id, and is not stored.
    return id != 0 && !traits().looseJson() && hasJsonOperator(body);
  }
}
