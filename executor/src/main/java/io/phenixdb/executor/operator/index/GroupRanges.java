package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * The part of each group of an index that a filter leaves, such as an hour of each device. A group
 * is the entries that agree in the leading columns. Immutable.
 */
public final class GroupRanges {
  private final LookupIndex index;
  private final List<DataType> types;
  private final KeyBounds bounds;
  private final int width;

  /** Compiles an access whose first {@code width} columns make a group. */
  public GroupRanges(
      TableDefinition table,
      IndexAccess access,
      int width,
      Function<Expression, Evaluator> compiler) {
    this.index = access.index();
    this.types = index.columns().stream().map(each -> table.columns().get(each).type()).toList();
    this.bounds = KeyBounds.of(access.condition(), types, compiler);
    this.width = width;
  }

  /** The types of the index's first columns. */
  List<DataType> types(int count) {
    return types.subList(0, count);
  }

  List<KeyBox> boxes(ExecutionContext context) {
    return bounds.boxes(context);
  }

  /** The ascending ranges of the column after the leading ones, for the values of a run. */
  public List<KeyRange> ofNextColumn(ExecutionContext context) {
    return ofNextColumn(boxes(context));
  }

  List<KeyRange> ofNextColumn(List<KeyBox> boxes) {
    return KeyRange.union(boxes.stream().map(box -> box.range(width)).toList());
  }

  /** The ranges of a group, given those of the next column. */
  static List<KeyRange> within(KeyRange group, List<KeyRange> ofNextColumn) {
    return ofNextColumn.stream().map(group::followedBy).toList();
  }

  /** As {@link TableReader#lookupMany}, for the rows in some ranges of the next column. */
  public List<long[]> lookupMany(
      TableReader table, List<KeyRange> ofNextColumn, Batch keys, int from) {
    List<long[]> found = new ArrayList<>();
    KeyEncoder key = new KeyEncoder();
    for (int row = from, count = 0; row < keys.size() && count < Batch.TARGET_ROWS; row++) {
      long[] rowIds =
          key.encode(types, keys.columns(), row)
              ? table
                  .scanIndex(index, within(KeyRange.startingWith(key), ofNextColumn), false)
                  .rest()
              : new long[0];
      Arrays.sort(rowIds);
      found.add(rowIds);
      count += rowIds.length;
    }
    return found;
  }
}
