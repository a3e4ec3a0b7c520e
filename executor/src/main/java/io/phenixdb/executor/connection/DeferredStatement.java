package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.conversion.OwnTypes;
import io.phenixdb.planner.CalcitePlanner;
import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A statement that has no plan until its parameters have types, such as {@code id = ANY (ARRAY[?,
 * ?])}. It is prepared with the types of the values as declared types, and again when they change.
 * Before that it has no columns. Confined to the session.
 */
public final class DeferredStatement implements PreparedStatement {
  /** The errors for an operator, function, cast or clause that does not fit the types. */
  private static final Set<String> TYPE_ERRORS =
      Set.of("42883", "42725", "42804", "42809", "42846", "42P18");

  private final Session session;
  private final String sql;
  private final Preparation how;
  private final int parameterCount;
  private Map<Integer, DataType> types = Map.of();
  private @Nullable PreparedStatement typed;

  private DeferredStatement(Session session, String sql, Preparation how, int parameterCount) {
    this.session = session;
    this.sql = sql;
    this.how = how;
    this.parameterCount = parameterCount;
  }

  /** Prepares a statement of a client that sends types only with its values. */
  public static PreparedStatement prepare(Session session, String sql, Preparation how) {
    try {
      return session.prepare(sql, how);
    } catch (DatabaseException failure) {
      int count = mayLackTypes(failure) ? CalcitePlanner.parameterCount(sql) : 0;
      if (count == 0) {
        throw failure;
      }
      return new DeferredStatement(session, sql, how, count);
    }
  }

  /** Whether planning may succeed once the parameters have types. */
  static boolean mayLackTypes(DatabaseException failure) {
    return TYPE_ERRORS.contains(failure.state().code());
  }

  /** The statement for the types of some values. It is valid until the next call. */
  public PreparedStatement typedFor(List<? extends @Nullable Object> values) {
    return typedForAll(List.of(values));
  }

  private PreparedStatement typedForAll(List<? extends List<? extends @Nullable Object>> sets) {
    Map<Integer, DataType> wanted = new HashMap<>(how.declaredTypes());
    Map<Integer, DataType> nulls = new HashMap<>();
    for (List<? extends @Nullable Object> values : sets) {
      for (int i = 0; i < values.size(); i++) {
        if (OwnTypes.of(values.get(i)) instanceof DataType own) {
          wanted.merge(i, own, DeferredStatement::narrower);
        } else if (values.get(i) == null) {
          nulls.put(i, DataType.INTEGER);
        }
      }
    }
    if (typed == null || !wanted.equals(types)) {
      PreparedStatement next = prepare(wanted, nulls);
      close();
      typed = next;
      types = wanted;
    }
    return typed;
  }

  /** A batch starts from its narrowest types, which each execution widens for its own values. */
  private static DataType narrower(DataType first, DataType second) {
    return Casts.context(second, first) == CastContext.IMPLICIT ? second : first;
  }

  /** NULL has no type, so the types for NULLs are only tried where nothing else gives one. */
  private PreparedStatement prepare(Map<Integer, DataType> known, Map<Integer, DataType> nulls) {
    try {
      return session.prepare(
          sql, new Preparation(false, how.generatedKeys(), known, how.timeoutMillis()));
    } catch (DatabaseException failure) {
      if (nulls.isEmpty() || !mayLackTypes(failure)) {
        throw failure;
      }
      Map<Integer, DataType> all = new HashMap<>(nulls);
      all.putAll(known);
      return prepare(all, Map.of());
    }
  }

  @Override
  public String sql() {
    return sql;
  }

  @Override
  public String tag() {
    return typed == null ? "" : typed.tag();
  }

  @Override
  public List<DataType> parameters() {
    return Collections.nCopies(parameterCount, DataType.NULL);
  }

  @Override
  public List<ResultColumn> columns() {
    return typed == null ? List.of() : typed.columns();
  }

  @Override
  public List<ResultColumn> columns(List<? extends @Nullable Object> parameters) {
    return typedFor(parameters).columns(parameters);
  }

  @Override
  public boolean returnsRows() {
    return typed != null && typed.returnsRows();
  }

  @Override
  public Result execute(
      List<? extends @Nullable Object> parameters, long maxRows, long timeoutMillis) {
    return typedFor(parameters).execute(parameters, maxRows, timeoutMillis);
  }

  @Override
  public long[] executeBatch(List<? extends List<? extends @Nullable Object>> parameterLists) {
    return typedForAll(parameterLists).executeBatch(parameterLists);
  }

  @Override
  public void close() {
    if (typed != null) {
      typed.close();
    }
  }
}
