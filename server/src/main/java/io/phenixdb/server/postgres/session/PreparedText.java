package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.transaction.CursorStatement;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.server.postgres.type.ParameterValue;
import io.phenixdb.server.postgres.type.WireType;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A statement that a client has prepared, with parameters that it numbers and may declare types
 * for. Confined to the session.
 */
final class PreparedText implements AutoCloseable {
  private final StatementText text;
  private final @Nullable PreparedStatement statement;
  private final int[] oids;
  private final @Nullable PointQuery pointQuery;

  /** The result's columns when the statement was prepared, which is what the client knows. */
  private final List<ResultColumn> columns;

  /** The last result of {@link #describedColumns}, and the columns that it was made of. */
  private List<ResultColumn> described = List.of();

  private List<ResultColumn> describedSource = List.of();

  private PreparedText(StatementText text, @Nullable PreparedStatement statement, int[] oids) {
    this.text = text;
    this.statement = statement;
    this.oids = oids;
    this.columns = statement == null ? List.of() : statement.columns();
    this.pointQuery = statement == null ? null : statement.pointQuery();
  }

  /** A statement without parameters that runs once. */
  static PreparedText once(StatementText text, PreparedStatement statement) {
    return new PreparedText(text, statement, new int[0]);
  }

  /**
   * Prepares the one statement of a text, or nothing for an empty one.
   *
   * @param declared OIDs that the client has declared, 0 for any
   * @param unnamed whether the next such statement replaces it. Drivers send their plain statements
   *     so, which then share plans as simple queries do.
   * @param timeoutMillis longest time for planning, 0 for the session's
   */
  static PreparedText of(
      Session session,
      @Nullable StatementText text,
      int[] declared,
      boolean unnamed,
      long timeoutMillis) {
    if (text == null) {
      return new PreparedText(new StatementText("", List.of(), 0), null, new int[0]);
    }
    boolean once = unnamed && text.parameterCount() == 0;
    PreparedStatement statement =
        session.prepare(
            text.sql(),
            new Preparation(once, GeneratedKeys.NONE, types(text, declared), timeoutMillis));
    int[] oids = new int[Math.max(declared.length, text.parameterCount())];
    for (int i = 0; i < oids.length; i++) {
      boolean known = i < declared.length && declared[i] != 0;
      oids[i] = known ? declared[i] : oid(text, statement, i + 1);
    }
    return new PreparedText(text, statement, oids);
  }

  /** The declared types by the places of the question marks. */
  private static Map<Integer, DataType> types(StatementText text, int[] declared) {
    Map<Integer, DataType> types = new HashMap<>();
    for (int place = 0; place < text.parameters().size(); place++) {
      int number = text.parameters().get(place);
      DataType type = number <= declared.length ? WireType.declared(declared[number - 1]) : null;
      if (type != null) {
        types.put(place, type);
      }
    }
    return types;
  }

  /** Raises 0A000 when a change of the catalog has changed the columns of the result. */
  void revalidate() {
    if (statement != null) {
      statement.refresh();
      requireColumns(statement.columns());
    }
  }

  /** Raises 0A000 unless a result has the columns that the client was told. */
  @SuppressWarnings("ReferenceEquality")
  void requireColumns(List<ResultColumn> current) {
    boolean same = current.size() == columns.size();
    for (int i = 0; same && current != columns && i < columns.size(); i++) {
      same =
          ResultWriter.oid(current.get(i)) == ResultWriter.oid(columns.get(i))
              && current.get(i).label().equals(columns.get(i).label());
    }
    // A FETCH has the columns of whichever cursor has the name at the time.
    if (!same && !(statement instanceof CursorStatement)) {
      throw new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, ErrorReport.RESULT_TYPE_CHANGED);
    }
  }

  /** The columns of the statement's result as they are described to the client. */
  @SuppressWarnings("ReferenceEquality")
  List<ResultColumn> describedColumns() {
    List<ResultColumn> current = statement == null ? List.of() : statement.columns();
    if (statement == null || statement.parameters().isEmpty()) {
      return current;
    }
    if (current != describedSource) {
      described = current.stream().map(PreparedText::withAnyScale).toList();
      describedSource = current;
    }
    return described;
  }

  /**
   * A computed decimal has the scale of each execution's values; drivers round to a described one.
   */
  private static ResultColumn withAnyScale(ResultColumn column) {
    return column.type().kind() == TypeKind.DECIMAL && column.column().isEmpty()
        ? new ResultColumn(
            column.label(), PostgresType.NUMERIC.columnType(), column.nullable(), "", "", "", false)
        : column;
  }

  /** What the statement makes of a parameter. */
  private static int oid(StatementText text, PreparedStatement statement, int number) {
    int place = text.parameters().indexOf(number);
    return WireType.oid(place < 0 ? DataType.VARCHAR : statement.parameters().get(place));
  }

  StatementText text() {
    return text;
  }

  /** The statement, or null for an empty text. */
  @Nullable PreparedStatement statement() {
    return statement;
  }

  /** The short way to run it, or null when it is no lookup by a key. */
  @Nullable PointQuery pointQuery() {
    return pointQuery;
  }

  /** The types of the parameters. */
  int[] oids() {
    return oids;
  }

  /**
   * Reads the values of a Bind message: their formats, their number, and each with its length.
   *
   * @return one for each question mark
   */
  List<@Nullable Object> values(ClientMessage message) {
    ResultFormats formats = ResultFormats.read(message);
    int count = message.count();
    if (count != oids.length) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION,
          "bind message supplies "
              + count
              + " parameters, but the statement requires "
              + oids.length);
    }
    formats.requireFor(count);
    @Nullable Object[] given = new @Nullable Object[count];
    for (int i = 0; i < count; i++) {
      int length = message.int32();
      given[i] = length < 0 ? null : value(message.part(length), i, formats.binary(i));
    }
    List<@Nullable Object> values = new ArrayList<>(text.parameters().size());
    for (int number : text.parameters()) {
      values.add(given[number - 1]);
    }
    return values;
  }

  private @Nullable Object value(ClientMessage value, int index, boolean binary) {
    int place = text.parameters().indexOf(index + 1);
    DataType type =
        statement == null || place < 0 ? DataType.VARCHAR : statement.parameters().get(place);
    if (!binary) {
      return ParameterValue.ofText(value, type);
    }
    Object read =
        oids[index] == WireType.oid(type)
            ? ParameterValue.ofBinary(value, type)
            : ParameterValue.ofBinary(value, oids[index]);
    return read instanceof float[] vector && type.isCharacter()
        ? ValueText.vector(
            vector,
            oids[index] == PostgresType.BIT.oid() || oids[index] == PostgresType.VARBIT.oid(),
            true)
        : read;
  }

  @Override
  public void close() {
    if (statement != null) {
      statement.close();
    }
  }
}
