package io.phenixdb.storage.shard.wire;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TimeSpans;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.index.text.Spellings;
import io.phenixdb.storage.index.text.TextQuery;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The forms in which the classes of storage that are not plain records travel. Stateless. */
final class StorageSurrogates {
  private StorageSurrogates() {}

  private record Rows(int size, List<ColumnVector> columns) {
    static Rows of(Batch batch) {
      return new Rows(
          batch.size(), IntStream.range(0, batch.width()).mapToObj(batch::column).toList());
    }
  }

  /** A bound of a {@link ColumnRange}, in one of the three layouts that have an order. */
  private record Bound(@Nullable Long integer, @Nullable Double real, byte @Nullable [] bytes) {
    static Bound of(@Nullable Object bound) {
      return switch (bound) {
        case Long integer -> new Bound(integer, null, null);
        case Double real -> new Bound(null, real, null);
        case null, default -> new Bound(null, null, (byte[]) bound);
      };
    }

    @Nullable Object value() {
      return integer != null ? (Object) integer : real != null ? (Object) real : bytes;
    }
  }

  private record Bounds(int column, Bound lower, Bound upper, @Nullable TimeSpans spans) {
    static Bounds of(ColumnRange range) {
      return new Bounds(
          range.column(), Bound.of(range.lower()), Bound.of(range.upper()), range.spans());
    }

    ColumnRange range() {
      return new ColumnRange(column, lower.value(), upper.value(), spans);
    }
  }

  static List<Surrogate<?, ?>> all() {
    return List.of(
        new Surrogate<>(
            Batch.class, Rows.class, Rows::of, rows -> Batch.of(rows.size(), rows.columns())),
        new Surrogate<>(BitSet.class, long[].class, BitSet::toLongArray, BitSet::valueOf),
        new Surrogate<>(RowIdSet.class, long[].class, RowIdSet::toArray, StorageSurrogates::set),
        new Surrogate<>(TimeSpans.class, long[].class, TimeSpans::bounds, TimeSpans::ofBounds),
        new Surrogate<>(
            Spellings.class, TextQuery.Variants.class, Spellings::variants, Spellings::new),
        new Surrogate<>(ColumnRange.class, Bounds.class, Bounds::of, Bounds::range),
        new Surrogate<>(
            KeyRange.class,
            byte[][].class,
            KeyRange::bounds,
            bounds -> new KeyRange(bounds[0], bounds[1])),
        new Surrogate<>(
            UUID.class,
            long[].class,
            id -> new long[] {id.getMostSignificantBits(), id.getLeastSignificantBits()},
            halves -> new UUID(halves[0], halves[1])));
  }

  private static RowIdSet set(long[] rowIds) {
    RowIdSet set = new RowIdSet();
    Arrays.stream(rowIds).forEach(set::add);
    return set;
  }
}
