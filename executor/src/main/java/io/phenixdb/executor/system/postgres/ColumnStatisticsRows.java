package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatisticsAccess;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rows of {@code pg_stats}, from the samples that the planner uses. They show values, so a user
 * gets only those of the tables that it may read without any row policy.
 *
 * @param sampled the newest catalog, whose types the sampled values have
 */
record ColumnStatisticsRows(
    TableStatistics statistics, Catalog sampled, SchemaNames schemas, ExecutionContext context) {
  /** From this share of the rows on, the number of distinct values is taken to grow with them. */
  private static final double GROWING_SHARE = 0.1;

  void columns(CatalogRows rows) {
    for (TableDefinition table : rows.wanted().storedTables()) {
      context.checkCancelled();
      if (!table.isForeign()
          && new StatisticsAccess(context).mayReadAll(table)
          && sampled.table(table.id()) instanceof TableDefinition newest
          && newest.columns().equals(table.columns())) {
        for (ColumnDefinition column : table.visibleColumns()) {
          if (statistics.column(table.id(), column.id()) instanceof ColumnStatistics sample) {
            add(rows, table, column, sample);
          }
        }
      }
    }
  }

  private void add(
      CatalogRows rows, TableDefinition table, ColumnDefinition column, ColumnStatistics sample) {
    double count = Math.max(sample.distinct(), statistics.rows(table.id()));
    double distinct = sample.nullShare() == 1 ? 0 : Math.rint(sample.distinct());
    List<ColumnStatistics.CommonValue> common =
        sample.common().stream()
            .filter(each ->
                Math.round(each.share() * count) > 1 && ColumnStatistics.isWhole(each.value()))
            .toList();
    List<String> values = texts(common.stream().map(ColumnStatistics.CommonValue::value), column);
    List<String> bounds =
        texts(sample.bounds().stream().filter(ColumnStatistics::isWhole), column).stream()
            .distinct()
            .filter(bound -> !values.contains(bound))
            .toList();
    PostgresType type = PostgresType.of(column.type());
    rows.add(
        "schemaname",
        schemas.shown(table.name().schema()),
        "tablename",
        table.name().name(),
        "attname",
        column.name(),
        "inherited",
        table.partitioning() != null,
        "null_frac",
        real(sample.nullShare()),
        "avg_width",
        type != null && type.lengthBytes() > 0 ? type.lengthBytes() : null,
        "n_distinct",
        real(distinct > GROWING_SHARE * count ? -distinct / count : distinct),
        "most_common_vals",
        common.isEmpty() ? null : values,
        "most_common_freqs",
        common.isEmpty() ? null : common.stream().map(each -> real(each.share())).toList(),
        "histogram_bounds",
        bounds.size() < 2 ? null : bounds,
        "correlation",
        null);
  }

  private List<String> texts(Stream<Object> values, ColumnDefinition column) {
    TextOutput output = context.textOutput();
    return values.map(value -> ValueText.of(column.type(), value, output)).toList();
  }

  private static double real(double value) {
    return (float) value;
  }
}
