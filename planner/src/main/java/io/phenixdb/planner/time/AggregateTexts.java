package io.phenixdb.planner.time;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.tiering.TierAge;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.ContinuousAggregate.AdditiveColumn;
import io.phenixdb.storage.catalog.StaleTable.Kind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.TypeKind;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The SQL that reads and refreshes one continuous aggregate. Confined to one thread.
 *
 * <pre>{@code
 * current = stored rows of the buckets that are not stale UNION ALL fresh
 * fresh   = the query over the rows of the buckets that are stale
 * }</pre>
 *
 * <p>Where the view is additive, that holds for the buckets whose rows have changed. Those that
 * have only got more rows are merged from their stored rows and the query over the new rows.
 */
public final class AggregateTexts {
  /** The schema of the {@link Part}s. */
  public static final String SCHEMA = "$continuous";

  /** What a continuous aggregate consists of. */
  public enum Part {
    /** The rows as of the last refresh. */
    STORED,
    /** Its {@link StaleTable}. */
    STALE,
    /** The rows that a refresh would write now. */
    FRESH;

    /** Its name in {@link #SCHEMA}. */
    public String name(TableDefinition view) {
      return name().toLowerCase(Locale.ROOT) + '_' + view.id();
    }

    /** Its full name. */
    public SqlIdentifier identifier(TableDefinition view) {
      return new SqlIdentifier(List.of(SCHEMA, name(view)), SqlParserPos.ZERO);
    }
  }

  private final TableDefinition view;
  private final ContinuousAggregate continuous;
  private final AggregateQuery query;
  private final String bucket;

  /** The texts of a view in a catalog. */
  public AggregateTexts(TableDefinition view, Catalog catalog) {
    this.view = view;
    this.continuous = Objects.requireNonNull(view.continuous());
    this.query = AggregateQuery.of(view, catalog);
    this.bucket = name(query.bucketOrdinal());
  }

  /** The tables in the FROM of the view's query. */
  public List<TableDefinition> inputs() {
    return query.tables();
  }

  /** The rows that the view's query has now. */
  public String current() {
    String all = list(i -> !view.columns().get(i).isHidden(), this::name);
    return "SELECT %s FROM %s WHERE NOT %s UNION ALL SELECT %s FROM %s"
        .formatted(all, part(Part.STORED), isStale(bucket, Kind.EVERYTHING), all, part(Part.FRESH));
  }

  /** Those of the stale buckets, with the hidden columns of the view, too. */
  public String fresh() {
    List<AdditiveColumn> columns = continuous.additive();
    if (columns.isEmpty()) {
      return query.where(rowIsStale(Kind.EVERYTHING));
    }
    IntPredicate kept = i -> columns.get(i).part() != null;
    List<String> parts =
        columns.stream().map(AdditiveColumn::part).filter(Objects::nonNull).toList();
    List<Integer> keys =
        columns.stream()
            .filter(column -> column.merge() == null)
            .map(column -> parts.indexOf(column.part()))
            .toList();
    String added = rowIsStale(Kind.ADDED) + " AND " + rowIsNew();
    return ("SELECT %s FROM (SELECT %s FROM %s WHERE %s UNION ALL %s UNION ALL %s) AS parts (%s)"
            + " GROUP BY %s")
        .formatted(
            list(i -> true, i -> Objects.requireNonNullElse(columns.get(i).merge(), "c" + i)),
            list(kept, this::name),
            part(Part.STORED),
            isStale(bucket, Kind.ADDED),
            query.where(rowIsStale(Kind.CHANGED), parts, keys),
            query.where(added, parts, keys),
            list(kept, i -> "c" + i),
            list(i -> columns.get(i).merge() == null, i -> "c" + i));
  }

  /** The statements of a refresh. */
  public Command.RefreshContinuous refresh(boolean withData) {
    String all = list(i -> true, this::name);
    return new Command.RefreshContinuous(
        view,
        withData,
        "SELECT \"$row_id\" FROM %s WHERE %s"
            .formatted(part(Part.STORED), isStale(bucket, Kind.EVERYTHING)),
        "INSERT INTO %s (%s) SELECT %s FROM %s".formatted(name(view), all, all, part(Part.FRESH)),
        "SELECT %s, %s".formatted(lastRowId(), finalBefore()));
  }

  private String lastRowId() {
    return continuous.additive().isEmpty()
        ? "CAST(NULL AS BIGINT)"
        : "(SELECT MAX(\"$row_id\") FROM %s AS %s WHERE %s)"
            .formatted(name(query.timed().table()), alias(), rowIsNew());
  }

  /** Times without a zone count as UTC, as they do for tiers. */
  private String finalBefore() {
    ContinuousAggregate.Age age = continuous.finalAfter();
    if (age == null) {
      return "CAST(NULL AS BIGINT)";
    }
    String then =
        "(CURRENT_TIMESTAMP AT TIME ZONE 'UTC') - " + new TierAge(age.months(), age.micros()).sql();
    DataType type = query.time().type();
    return query
        .buckets()
        .of(
            type.kind() == TypeKind.TIMESTAMP_TZ
                ? "(" + then + ") AT TIME ZONE 'UTC'"
                : "CAST(" + then + " AS " + type + ")");
  }

  private String rowIsNew() {
    return "IS_NEW_ROW(%s.\"$row_id\", (SELECT COALESCE(MAX(next_row_id), 1) FROM %s))"
        .formatted(alias(), part(Part.STALE));
  }

  /** A condition on the time itself lets the scan skip blocks; of even buckets it is exact. */
  private String rowIsStale(Kind kind) {
    Buckets buckets = query.buckets();
    DataType type = query.time().type();
    String time = alias() + '.' + Identifiers.text(query.time().name());
    if (buckets.areEven(type)) {
      return within(time, kind, 0, buckets.length(type) - 1);
    }
    String exact = isStale(buckets.of(time), kind);
    return kind == Kind.ADDED
        ? exact
        : within(time, kind, buckets.margin(), buckets.length(type)) + " AND " + exact;
  }

  private String isStale(String start, Kind kind) {
    return within(start, kind, 0, 0);
  }

  private String within(String time, Kind kind, long earlier, long later) {
    return ("WITHIN_SPANS(%s, (SELECT STALE_SPANS(ARRAY_AGG(kind), ARRAY_AGG(%s), ARRAY_AGG(%s),"
            + " MAX(final_before), %s, %s, %s) FROM %s))")
        .formatted(
            time,
            query.bucketOf("earliest"),
            query.bucketOf("latest"),
            kind.ordinal(),
            earlier,
            later,
            part(Part.STALE));
  }

  private String list(IntPredicate wanted, IntFunction<String> text) {
    return IntStream.range(0, view.columns().size())
        .filter(wanted)
        .mapToObj(text)
        .collect(Collectors.joining(", "));
  }

  private String alias() {
    return Identifiers.text(query.timed().alias());
  }

  private String part(Part part) {
    return Identifiers.text(SCHEMA) + '.' + part.name(view);
  }

  private String name(int ordinal) {
    return Identifiers.text(view.columns().get(ordinal).name());
  }

  private static String name(TableDefinition table) {
    return Identifiers.text(table.name().schema()) + '.' + Identifiers.text(table.name().name());
  }
}
