package io.phenixdb.planner.logical.table;

import io.phenixdb.planner.catalog.statistics.ColumnSource;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.schema.Statistic;
import org.apache.calcite.schema.Statistics;
import org.apache.calcite.schema.impl.AbstractTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** A base table: its columns in order of their ordinals, then the {@link HiddenColumns}. */
public final class BaseTable extends AbstractTable {
  private final TableDefinition definition;
  private final double rows;
  private final Corrections corrections;
  private final ColumnSource columns;
  private @Nullable Statistic statistic;

  /** A table. */
  public BaseTable(TableDefinition definition, TableStatistics statistics) {
    this.definition = definition;
    this.corrections = statistics.corrections();
    this.rows = statistics.rows(definition.id());
    this.columns =
        ordinal -> statistics.column(definition.id(), definition.columns().get(ordinal).id());
  }

  @Override
  public RelDataType getRowType(RelDataTypeFactory factory) {
    PhenixTypeFactory types = (PhenixTypeFactory) factory;
    RelDataTypeFactory.Builder builder = types.builder();
    for (ColumnDefinition column : definition.columns()) {
      builder.add(column.name(), types.of(column.type(), column.nullable()));
    }
    builder.add(HiddenColumns.ROW_ID, types.of(DataType.BIGINT, false));
    builder.add(HiddenColumns.TIER, types.of(DataType.VARCHAR, false));
    builder.add(HiddenColumns.WRITTEN, types.of(DataType.TIMESTAMP_TZ, true));
    builder.add(HiddenColumns.LAST_READ, types.of(DataType.TIMESTAMP_TZ, true));
    return builder.build();
  }

  @Override
  public Statistic getStatistic() {
    if (statistic == null) {
      statistic = newStatistic();
    }
    return statistic;
  }

  private Statistic newStatistic() {
    List<ImmutableBitSet> keys = new ArrayList<>();
    for (KeyDefinition key : definition.keys()) {
      boolean notNull =
          key.columns().stream().noneMatch(column -> definition.columns().get(column).nullable());
      if (notNull) {
        keys.add(ImmutableBitSet.of(key.columns()));
      }
    }
    keys.add(ImmutableBitSet.of(definition.columns().size()));
    return Statistics.of(Math.max(1, rows), keys);
  }

  @Override
  public <C> @Nullable C unwrap(Class<C> type) {
    if (type.isInstance(definition)) {
      return type.cast(definition);
    }
    if (type.isInstance(corrections)) {
      return type.cast(corrections);
    }
    return type.isInstance(columns) ? type.cast(columns) : super.unwrap(type);
  }
}
