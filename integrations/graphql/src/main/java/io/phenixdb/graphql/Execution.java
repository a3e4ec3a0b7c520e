package io.phenixdb.graphql;

import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.graphql.Table.Column;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request: its transaction, its statements and the size of its response. A field that selects
 * rows takes one statement, however many parents it has. Confined to one thread.
 */
final class Execution {
  static final int MAX_ROWS = 50_000;
  private static final long MAX_BYTES = 32 << 20;

  /** What a value costs beside its text. */
  private static final int VALUE_BYTES = 32;

  private final Session session;
  private final ValueConversion values;
  private final long timeoutMillis;
  private final long startNanos = System.nanoTime();
  private long rowCount;
  private long sizeBytes;
  private boolean begun;
  private @Nullable RuntimeException failure;

  Execution(Session session, ValueConversion values, long timeoutMillis) {
    this.session = session;
    this.values = values;
    this.timeoutMillis = timeoutMillis;
  }

  /**
   * A row of a result.
   *
   * @param copies how often it appears in the response, because its parents share it
   * @param fields what is selected of it, by the keys of the response
   */
  private record Row(Batch batch, int index, long copies, Map<String, @Nullable Object> fields) {}

  /** The rows of one field, with the columns of their statement. */
  private record Level(
      Table table,
      List<Column> columns,
      @Nullable Ordering order,
      Selection field,
      List<Row> rows) {}

  /** Resolves a root field in the request's transaction. Nothing runs after a failure. */
  @Nullable Object run(boolean writes, Supplier<@Nullable Object> resolver) {
    if (failure != null) {
      throw failure;
    }
    try {
      if (!begun) {
        begun = true;
        if (session.isolation() != IsolationLevel.SERIALIZABLE) {
          session.setIsolation(IsolationLevel.SNAPSHOT);
        }
        if (!writes) {
          session.setReadOnly(true);
        }
        session.setAutoCommit(false);
      }
      return resolver.get();
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  String role() {
    return session.role();
  }

  List<Map<String, @Nullable Object>> select(Table table, Selection field) {
    Ordering order = Ordering.of(table, field.arguments().get("orderBy"));
    List<Column> columns = Queries.columns(table, List.of(field), order);
    Level level =
        new Level(
            table,
            columns,
            Queries.isRanked(field.arguments()) ? null : order,
            field,
            new ArrayList<>());
    execute(
        Queries.root(table, columns, order, field.arguments()),
        (batch, row) -> {
          Map<String, @Nullable Object> fields = add(level, batch, row, 1);
          for (Selection selected : field.fields()) {
            int rank = List.of("_distance", "_score").indexOf(selected.name());
            if (rank >= 0) {
              fields.put(selected.key(), values.toJava(batch.column(columns.size() + rank), row));
            }
          }
        });
    return complete(level);
  }

  @Nullable Object selectByKey(Table table, Selection field) {
    Map<String, Object> where = new LinkedHashMap<>();
    field.arguments().forEach((name, value) -> where.put(name, Map.of("eq", value)));
    return select(
            table, new Selection(field.name(), field.key(), Map.of("where", where), field.fields()))
        .stream()
        .findFirst()
        .orElse(null);
  }

  long count(Table table, Selection field) {
    long[] count = new long[1];
    execute(
        new Sql()
            .add("SELECT COUNT(*) FROM " + table.sql() + " AS t WHERE ")
            .filter(table, "t", field.arguments().get("where")),
        (batch, row) -> count[0] = ((LongColumn) batch.column(0)).get(row));
    return count[0];
  }

  /** Runs the statement of a mutation. It returns rows only if they are selected. */
  Map<String, Object> change(Table table, Sql statement, Selection field) {
    List<Selection> lists =
        field.fields().stream().filter(selected -> selected.name().equals("rows")).toList();
    Ordering order = Ordering.of(table, null);
    List<Column> columns = Queries.columns(table, lists, order);
    List<Level> levels =
        lists.stream()
            .map(list -> new Level(table, columns, order, list, new ArrayList<>()))
            .toList();
    long count =
        execute(
            lists.isEmpty()
                ? statement
                : statement.add(" RETURNING " + Queries.selectList(columns)),
            (batch, row) -> levels.forEach(level -> add(level, batch, row, 1)));
    Map<String, Object> result = new HashMap<>();
    field.fields().forEach(selected -> result.put(selected.key(), count));
    levels.forEach(level -> result.put(level.field().key(), complete(level)));
    return result;
  }

  private long execute(Sql sql, ObjIntConsumer<Batch> reader) {
    long leftMillis =
        timeoutMillis == 0
            ? 0
            : Math.max(
                1, timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    try (PreparedStatement statement =
            session.prepare(sql.text(), Preparation.repeated(GeneratedKeys.NONE, leftMillis));
        Result result = statement.execute(sql.parameters(), 0, leftMillis)) {
      long rows = 0;
      for (Batch batch = result.columns().isEmpty() ? null : result.next();
          batch != null;
          batch = result.next()) {
        for (int row = 0; row < batch.size(); row++, rows++) {
          reader.accept(batch, row);
        }
      }
      return Math.max(rows, result.updateCount());
    }
  }

  private Map<String, @Nullable Object> add(Level level, Batch batch, int index, long copies) {
    Row row = new Row(batch, index, copies, new HashMap<>());
    rowCount += copies;
    for (Selection selected : level.field().fields()) {
      Object value = null;
      if (level.table().columns().get(selected.name()) instanceof Column column) {
        value = ColumnTypes.output(batch.column(level.columns().indexOf(column)), index, values);
      } else if (selected.name().equals("_cursor") && level.order() instanceof Ordering order) {
        value = order.cursor(column -> text(level, row, column));
      }
      row.fields().put(selected.key(), value);
      sizeBytes += copies * (selected.key().length() + sizeBytes(value));
    }
    if (rowCount > MAX_ROWS || sizeBytes > MAX_BYTES) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the response exceeds "
              + MAX_ROWS
              + " rows or "
              + (MAX_BYTES >> 20)
              + " MiB; page with first and after");
    }
    level.rows().add(row);
    return row.fields();
  }

  private static long sizeBytes(@Nullable Object value) {
    return VALUE_BYTES
        + switch (value) {
          case null -> 0;
          case Number _, Boolean _ -> 0;
          case float[] vector -> 12L * vector.length;
          case List<?> list -> list.stream().mapToLong(Execution::sizeBytes).sum();
          default -> value.toString().length();
        };
  }

  private @Nullable String text(Level level, Row row, Column column) {
    return values.toText(row.batch().column(level.columns().indexOf(column)), row.index());
  }

  /** Loads the relations that are selected of some rows, and returns the rows. */
  private List<Map<String, @Nullable Object>> complete(Level level) {
    for (Selection selected : level.field().fields()) {
      if (level.table().relations().get(selected.name()) instanceof Table.Relation relation) {
        load(level, relation, selected);
      }
    }
    return level.rows().stream().map(Row::fields).toList();
  }

  private void load(Level parents, Table.Relation relation, Selection field) {
    Map<List<String>, List<Row>> byKey = new LinkedHashMap<>();
    for (Row parent : parents.rows()) {
      List<String> key =
          relation.own().stream()
              .flatMap(column -> Stream.ofNullable(text(parents, parent, column)))
              .toList();
      parent.fields().put(field.key(), relation.many() ? List.of() : null);
      if (key.size() == relation.own().size()) {
        byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(parent);
      }
    }
    if (byKey.isEmpty()) {
      return;
    }
    List<List<Row>> groups = List.copyOf(byKey.values());
    long[] copies =
        groups.stream().mapToLong(group -> group.stream().mapToLong(Row::copies).sum()).toArray();
    Map<Integer, List<Object>> children = new HashMap<>();
    Ordering order = Ordering.of(relation.target(), field.arguments().get("orderBy"));
    List<Column> columns = Queries.columns(relation.target(), List.of(field), order);
    Level level = new Level(relation.target(), columns, order, field, new ArrayList<>());
    execute(
        Queries.related(relation, columns, order, field.arguments(), List.copyOf(byKey.keySet())),
        (batch, row) -> {
          int group = (int) ((LongColumn) batch.column(columns.size())).get(row) - 1;
          children
              .computeIfAbsent(group, _ -> new ArrayList<>())
              .add(add(level, batch, row, copies[group]));
        });
    children.forEach((group, rows) ->
        groups
            .get(group)
            .forEach(parent ->
                parent.fields().put(field.key(), relation.many() ? rows : rows.getFirst())));
    var _ = complete(level);
  }
}
