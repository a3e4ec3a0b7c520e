package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The recorded calls on a statement: enough to create, bind and execute it on either database.
 * Confined to one thread; {@link #snapshot} makes a copy for another.
 */
final class Recipe {
  private static final int MAX_PARAMETERS = 1 << 20;

  private final Call creation;
  private final Map<String, Call> options = new LinkedHashMap<>();
  private final Map<String, Parameter> named = new LinkedHashMap<>();
  private final List<Recipe> batchedParameters = new ArrayList<>();
  private final List<String> batchedSql = new ArrayList<>();
  private @Nullable Parameter[] parameters = new Parameter[0];

  /** Starts with the call of {@code createStatement}, {@code prepareStatement} or the like. */
  Recipe(Call creation) {
    this.creation = creation;
  }

  /** Records a call such as {@code setMaxRows} or {@code registerOutParameter}. */
  void setOption(Call call) {
    String key = call.name() + (call.argumentCount() > 1 ? call.argument(0) : "");
    options.remove(key);
    options.put(key, call);
  }

  void setParameter(Call setter) throws SQLException {
    if (!(setter.argument(0) instanceof Integer index)) {
      named.put(setter.argument(0, String.class), Parameter.of(setter));
      return;
    }
    if (index < 1 || index > MAX_PARAMETERS) {
      throw SqlErrors.of(SqlErrors.INVALID_INDEX, "there is no parameter " + index);
    }
    if (index > parameters.length) {
      parameters = Arrays.copyOf(parameters, Math.max(index, 2 * parameters.length));
    }
    parameters[index - 1] = Parameter.of(setter);
  }

  void clearParameters() {
    Arrays.fill(parameters, null);
    named.clear();
  }

  void addBatch() {
    batchedParameters.add(parametersOnly());
  }

  void addBatch(String sql) {
    batchedSql.add(sql);
  }

  List<String> batchedSql() {
    return batchedSql;
  }

  void clearBatch() {
    batchedParameters.clear();
    batchedSql.clear();
  }

  /** A copy without the batch. */
  Recipe snapshot() {
    Recipe copy = parametersOnly();
    copy.options.putAll(options);
    return copy;
  }

  private Recipe parametersOnly() {
    Recipe copy = new Recipe(creation);
    copy.parameters = parameters.clone();
    copy.named.putAll(named);
    return copy;
  }

  /** The sum of the sizes of the current parameters. */
  long size() {
    long size = 0;
    for (Parameter parameter : parameters) {
      size += parameter == null ? 0 : parameter.size();
    }
    return named.isEmpty() ? size : size + named.values().stream().mapToLong(Parameter::size).sum();
  }

  /** Whether all parameters can be bound a second time. */
  boolean isRepeatable() {
    return size() < Integer.MAX_VALUE
        && (batchedParameters.isEmpty()
            || batchedParameters.stream().allMatch(Recipe::isRepeatable));
  }

  /** Creates the statement with its options; the caller closes it. */
  Statement create(Connection connection) throws SQLException {
    Statement statement = (Statement) Objects.requireNonNull(creation.on(connection));
    try {
      for (Call option : options.values()) {
        option.on(statement);
      }
      return statement;
    } catch (SQLException | RuntimeException e) {
      statement.close();
      throw e;
    }
  }

  /** Binds the parameters or the batch, and makes a call of one of the execute methods. */
  @Nullable Object execute(Statement statement, Call execution, boolean primary)
      throws SQLException {
    if (isBatch(execution)) {
      statement.clearBatch();
      for (String sql : batchedSql) {
        statement.addBatch(sql);
      }
      for (Recipe row : batchedParameters) {
        ((PreparedStatement) statement).clearParameters();
        row.bind((PreparedStatement) statement, primary);
        ((PreparedStatement) statement).addBatch();
      }
    } else if (execution.argumentCount() == 0) {
      PreparedStatement prepared = (PreparedStatement) statement;
      bind(prepared, primary);
      if (execution.name().equals("executeQuery")) {
        return prepared.executeQuery();
      }
    }
    return execution.on(statement);
  }

  /** Whether the application has asked for the generated keys of an execution. */
  boolean requestsKeys(Call execution) {
    Call request = execution.argumentCount() > 0 ? execution : creation;
    return request.argumentCount() == 2
        && request.argument(0) instanceof String
        && !Objects.equals(request.argument(1), Statement.NO_GENERATED_KEYS);
  }

  /** The length of the SQL of an execution that is no batch. */
  int sqlLength(Call execution) {
    return String.valueOf((execution.argumentCount() > 0 ? execution : creation).argument(0))
        .length();
  }

  static boolean isBatch(Call execution) {
    return execution.name().equals("executeBatch") || execution.name().equals("executeLargeBatch");
  }

  private void bind(PreparedStatement statement, boolean primary) throws SQLException {
    for (Parameter parameter : parameters) {
      if (parameter != null) {
        parameter.bind(statement, primary);
      }
    }
    if (!named.isEmpty()) {
      for (Parameter parameter : named.values()) {
        parameter.bind(statement, primary);
      }
    }
  }

  @Override
  public String toString() {
    return creation + Arrays.toString(parameters);
  }
}
