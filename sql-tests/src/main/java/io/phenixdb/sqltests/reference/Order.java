package io.phenixdb.sqltests.reference;

import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelFieldCollation;
import org.jspecify.annotations.Nullable;

/** The order of ORDER BY. */
record Order(Scalars scalars, List<Key> keys) {
  /** A column of the rows that are compared. */
  record Key(int column, DataType type, boolean descending, boolean nullsFirst) {}

  static Order of(Scalars scalars, RelCollation collation, List<DataType> types) {
    return new Order(
        scalars, collation.getFieldCollations().stream().map(key -> key(key, types)).toList());
  }

  private static Key key(RelFieldCollation key, List<DataType> types) {
    boolean descending = key.getDirection().isDescending();
    boolean nullsFirst =
        key.nullDirection == RelFieldCollation.NullDirection.UNSPECIFIED
            ? descending
            : key.nullDirection == RelFieldCollation.NullDirection.FIRST;
    return new Key(key.getFieldIndex(), types.get(key.getFieldIndex()), descending, nullsFirst);
  }

  int compare(Row first, Row second) {
    for (Key key : keys) {
      int order = compare(key, first.get(key.column()), second.get(key.column()));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private int compare(Key key, @Nullable Object first, @Nullable Object second) {
    if (first == null || second == null) {
      return Boolean.compare(first == null, second == null) * (key.nullsFirst() ? -1 : 1);
    }
    return scalars.compare(key.type(), first, second) * (key.descending() ? -1 : 1);
  }

  /** Sorts items, and returns the groups of peers. */
  <T> List<List<T>> peers(List<T> items, Function<T, Row> row) {
    List<T> sorted = new ArrayList<>(items);
    sorted.sort(Comparator.comparing(row, this::compare));
    List<List<T>> peers = new ArrayList<>();
    for (T item : sorted) {
      if (peers.isEmpty() || compare(row.apply(peers.getLast().getFirst()), row.apply(item)) != 0) {
        peers.add(new ArrayList<>());
      }
      peers.getLast().add(item);
    }
    return peers;
  }

  Rows sorted(List<Row> rows) {
    return Rows.of(peers(rows, row -> row));
  }
}
