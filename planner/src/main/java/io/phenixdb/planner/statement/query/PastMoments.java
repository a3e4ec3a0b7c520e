package io.phenixdb.planner.statement.query;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.greater;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.plus;
import static io.phenixdb.planner.syntax.Trees.text;
import static io.phenixdb.planner.syntax.Trees.when;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.planner.rewrite.tiering.TierAge;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** The timestamps by which a statement selects row versions. Immutable. */
public final class PastMoments {

  /** Functions that are called without parentheses, and look like columns until then. */
  private static final Set<String> NOW =
      Set.of("current_timestamp", "current_date", "localtimestamp");

  private final @Nullable SqlNode first;
  private final @Nullable SqlNode last;

  /**
   * One moment or two, or none.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 for one that depends on a column
   */
  public PastMoments(@Nullable SqlNode first, @Nullable SqlNode last) {
    this.first = first;
    this.last = last;
    requireNoColumns(first);
    requireNoColumns(last);
  }

  private static void requireNoColumns(@Nullable SqlNode moment) {
    if (moment != null) {
      for (SqlIdentifier name : Calls.outsideQueries(moment, SqlIdentifier.class)) {
        if (!name.isSimple() || !NOW.contains(name.getSimple().toLowerCase(Locale.ROOT))) {
          throw StatementErrors.unsupported(
              name,
              "the moment of FOR SYSTEM_TIME cannot depend on a column: " + name,
              "read FOR SYSTEM_TIME ALL, and compare the column with row_start and row_end");
        }
      }
    }
  }

  /** The first moment as a column has it. */
  public SqlNode earliest(ColumnDefinition column) {
    return stored(moment(Objects.requireNonNull(first)), column);
  }

  /** The last moment, or the only one, as a column has it. */
  public SqlNode latest(ColumnDefinition column) {
    return last == null ? earliest(column) : stored(moment(last), column);
  }

  /**
   * The first moment as a column has it. It raises 55000 if the table lacks versions of that time.
   */
  SqlNode earliestKept(TableDefinition table, ColumnDefinition column) {
    return checked(table) instanceof SqlNode moment ? stored(moment, column) : earliest(column);
  }

  /** The first moment with that check; null for a table that keeps all versions. */
  @Nullable SqlNode checked(TableDefinition table) {
    SystemVersioning versioning = Objects.requireNonNull(table.versioning());
    SqlNode since;
    if (versioning.unrecordedRetention() instanceof TieringDefinition.Step rule) {
      since =
          new TierAge(rule.afterMonths(), rule.afterMicros())
              .timeIn(DataType.TIMESTAMP_TZ, ZoneOffset.UTC);
    } else if (versioning.recordedStart() == SystemVersioning.ALWAYS) {
      return null;
    } else {
      since =
          cast(
              text(Instant.EPOCH.plus(versioning.recordedStart(), ChronoUnit.MICROS).toString()),
              DataType.TIMESTAMP_TZ);
    }
    return call(
        name("pg_catalog", "within_history"),
        List.of(moment(Objects.requireNonNull(first)), since, text(table.name().toString())));
  }

  /** The first moment as a column has it, or the present if that is earlier. */
  public SqlNode earliestPast(ColumnDefinition column) {
    SqlNode given = Objects.requireNonNull(first);
    return stored(when(greater(moment(given), call("now")), call("now"), moment(given)), column);
  }

  /** A text such as '-10s' counts from now, as in CockroachDB. */
  private static SqlNode moment(SqlNode given) {
    boolean ago =
        given instanceof SqlLiteral literal
            && literal.getKind() == SqlKind.LITERAL
            && literal.toValue() instanceof String text
            && text.startsWith("-");
    return ago
        ? plus(call("now"), cast(given, DataType.INTERVAL))
        : cast(given, DataType.TIMESTAMP_TZ);
  }

  /** A column without a zone has its times in UTC. */
  private static SqlNode stored(SqlNode moment, ColumnDefinition column) {
    // A query of its own is computed once, and its result tells which segments to skip.
    return select(
            column.type().equals(DataType.TIMESTAMP_TZ)
                ? moment
                : apply(FunctionOperator.AT_TIME_ZONE, moment, text("UTC")))
        .build();
  }
}
