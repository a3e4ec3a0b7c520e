package io.phenixdb.executor.operator.foreign;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.SourceColumn;
import io.phenixdb.planner.catalog.foreign.SourceDialect;
import io.phenixdb.planner.catalog.foreign.SourceTable;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the changes of one statement to the source of a foreign table, a JDBC batch for each batch
 * of rows. UPDATE and DELETE find each row by its key. Confined to the statement's thread.
 */
public final class ForeignWriter implements AutoCloseable {
  private final ModifyPlan.OfTable plan;
  private final TableDefinition table;
  private final ForeignServers servers;
  private final ExecutionContext context;
  private @Nullable Target target;

  /** Where the changes go. */
  private record Target(
      RemoteTransaction transaction,
      SourceTable source,
      SourceDialect dialect,
      ValueBinder binder) {
    String name() {
      return dialect.quoted(source.name());
    }
  }

  /** Sets the parameters of a statement for one row. */
  @FunctionalInterface
  private interface RowBinding {
    void bind(PreparedStatement statement, int row) throws SQLException;
  }

  /** A writer for one run of a plan. */
  public ForeignWriter(ModifyPlan.OfTable plan, ForeignServers servers, ExecutionContext context) {
    this.plan = plan;
    this.table = plan.table();
    this.servers = servers;
    this.context = context;
  }

  private Target begin(ForeignLogin login) {
    if (target == null) {
      RemoteTransaction remote = ForeignTransaction.of(context, servers, login);
      Transaction local = context.transaction();
      remote.beginWrite(
          local.position(), context.sessions()::mayRollBackBetween, context::checkCancelled);
      local.participantWrites();
      SourceTable source =
          servers.describe(login, table, context::checkCancelled, remote.connection());
      target = new Target(remote, source, login.dialect(), new ValueBinder(login.dialect()));
    }
    return target;
  }

  /** Inserts whole rows. The source fills the columns that the statement omits. */
  public void insert(Batch rows) {
    ModifyPlan.ForeignInsert insert = requireNonNull(((ModifyPlan.Insert) plan).foreign());
    Target to = begin(insert.login());
    requireKnown(insert.omitted(), to);
    List<Integer> sent =
        IntStream.range(0, table.columns().size())
            .filter(each -> !insert.omitted().contains(each))
            .boxed()
            .toList();
    List<SourceColumn> columns = columns(to, sent);
    String sql =
        "INSERT INTO "
            + to.name()
            + (sent.isEmpty() && to.dialect() != SourceDialect.MYSQL
                ? " DEFAULT VALUES"
                : columns.stream()
                        .map(column -> to.dialect().quoted(column.name()))
                        .collect(joining(", ", " (", ")"))
                    + columns.stream()
                        .map(to.binder()::placeholder)
                        .collect(joining(", ", " VALUES (", ")")));
    var _ =
        execute(
            to,
            "insert into",
            sql,
            rows.size(),
            (statement, row) -> bindValues(statement, to, rows, row, sent));
  }

  /** RETURNING and checks see the rows as they are sent, without what the source adds. */
  private void requireKnown(Set<Integer> omitted, Target to) {
    Stream.concat(
            plan.returning().stream(), plan.checks().stream().map(ModifyPlan.Check::condition))
        .flatMap(expression -> ColumnPositions.of(expression).stream())
        .filter(omitted::contains)
        .map(table.columns()::get)
        .filter(column -> !column.nullable() || to.source().column(table, column).filled())
        .findFirst()
        .ifPresent(column -> {
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "RETURNING, checks and policies cannot read column \"%s\" of foreign table %s, which the source fills; give it a value"
                  .formatted(column.name(), table.name()));
        });
  }

  /** Sets the assigned columns of some rows to those of whole new rows. */
  public void update(long[] rowIds, Batch rows) {
    RowKeys.OfTable keys = RowKeys.of(context).of(table);
    Target to = begin(keys.scan().login());
    List<Integer> assigned = ((ModifyPlan.Update) plan).assigned();
    String sql =
        "UPDATE "
            + to.name()
            + columns(to, assigned).stream()
                .map(column -> equation(to, column))
                .collect(joining(", ", " SET ", ""))
            + where(to, keys);
    requireOneEach(
        keys,
        rowIds,
        execute(
            to,
            "update",
            sql,
            rowIds.length,
            (statement, row) -> {
              bindValues(statement, to, rows, row, assigned);
              bindKey(statement, to, keys.key(rowIds[row]), assigned.size());
            }));
  }

  /** Deletes rows. */
  public void delete(long[] rowIds) {
    RowKeys.OfTable keys = RowKeys.of(context).of(table);
    Target to = begin(keys.scan().login());
    int[] counts =
        execute(
            to,
            "delete from",
            "DELETE FROM " + to.name() + where(to, keys),
            rowIds.length,
            (statement, row) -> bindKey(statement, to, keys.key(rowIds[row]), 0));
    for (int row = 0; row < counts.length; row++) {
      if (counts[row] == 0 && isGone(to, keys, rowIds[row])) {
        counts[row] = 1;
      }
    }
    requireOneEach(keys, rowIds, counts);
  }

  /** Whether a cascade in the source has deleted a row together with an earlier one. */
  private boolean isGone(Target to, RowKeys.OfTable keys, long rowId) {
    List<SourceColumn> key = keys.scan().key();
    // Only such a key is sure to find its row.
    if (!key.equals(to.source().key()) || !key.stream().allMatch(SourceColumn::comparable)) {
      return false;
    }
    return to.transaction()
        .write(
            "delete from foreign table " + table.name(),
            context::checkCancelled,
            connection -> {
              try (PreparedStatement statement =
                  connection.prepareStatement("SELECT 1 FROM " + to.name() + where(to, keys))) {
                bindKey(statement, to, keys.key(rowId), 0);
                return !statement.executeQuery().next();
              }
            });
  }

  private List<SourceColumn> columns(Target to, List<Integer> ordinals) {
    return ordinals.stream()
        .map(ordinal -> to.source().column(table, table.columns().get(ordinal)))
        .toList();
  }

  private static String where(Target to, RowKeys.OfTable keys) {
    return keys.scan().key().stream()
        .map(column -> equation(to, column))
        .collect(joining(" AND ", " WHERE ", ""));
  }

  private static String equation(Target to, SourceColumn column) {
    return to.dialect().quoted(column.name()) + " = " + to.binder().placeholder(column);
  }

  private void bindValues(
      PreparedStatement statement, Target to, Batch rows, int row, List<Integer> ordinals)
      throws SQLException {
    for (int i = 0; i < ordinals.size(); i++) {
      ColumnDefinition column = table.columns().get(ordinals.get(i));
      Object value = BoxedValues.get(rows.column(ordinals.get(i)), row);
      try {
        if (value == null && !column.nullable()) {
          throw new DatabaseException(SqlState.NOT_NULL_VIOLATION, "it does not allow NULL");
        }
        to.binder().bind(statement, i + 1, column.type(), value);
      } catch (DatabaseException e) {
        throw new DatabaseException(
            e.state(),
            "cannot write column \"%s\" of foreign table %s: %s"
                .formatted(column.name(), table.name(), e.getMessage()),
            e);
      }
    }
  }

  private static void bindKey(
      PreparedStatement statement, Target to, List<Expression.Constant> key, int before)
      throws SQLException {
    for (int i = 0; i < key.size(); i++) {
      to.binder().bind(statement, before + i + 1, key.get(i).type(), key.get(i).value());
    }
  }

  private int[] execute(Target to, String verb, String sql, int rows, RowBinding binding) {
    return to.transaction()
        .write(
            verb + " foreign table " + table.name(),
            context::checkCancelled,
            connection -> {
              try (PreparedStatement statement = connection.prepareStatement(sql)) {
                for (int row = 0; row < rows; row++) {
                  binding.bind(statement, row);
                  statement.addBatch();
                }
                to.transaction().connection().running(statement);
                return to.dialect() == SourceDialect.MYSQL
                    ? MySqlLocalTime.executeBatch(statement)
                    : statement.executeBatch();
              }
            });
  }

  private void requireOneEach(RowKeys.OfTable keys, long[] rowIds, int[] counts) {
    for (int row = 0; row < counts.length; row++) {
      if (counts[row] != 1 && counts[row] != Statement.SUCCESS_NO_INFO) {
        List<Expression.Constant> key = keys.key(rowIds[row]);
        String text =
            IntStream.range(0, key.size())
                .mapToObj(i ->
                    keys.scan().key().get(i).name()
                        + " = "
                        + (key.get(i).value() instanceof Object value
                            ? ValueText.standard(key.get(i).type(), value, ZoneOffset.UTC)
                            : "NULL"))
                .collect(joining(", "));
        throw new DatabaseException(
            SqlState.CARDINALITY_VIOLATION,
            "the key %s of foreign table %s matches %s rows in the source, not one"
                .formatted(text, table.name(), counts[row]));
      }
    }
  }

  @Override
  public void close() {
    RowKeys.of(context).release();
  }
}
