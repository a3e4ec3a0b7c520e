package io.phenixdb.migration.step;

import static java.util.Objects.requireNonNull;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.model.KeyRange;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Snapshot;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares one table of two snapshots. The first pass sums the hashes of the rows in each range of
 * hashed keys. It needs no order, so collations do not matter, and it takes constant memory. Only
 * if checksums differ, a second pass collects the rows of those ranges. Used once.
 */
final class TableComparison {
  private static final int RANGE_BITS = 16;
  private static final int COLLECTED_ROWS = 200_000;
  private static final long COLLECTED_CHARACTERS = 64 << 20;
  private static final int SHOWN_ROWS = 100;
  private static final Hasher64 HASHER = Hashing.komihash5_0();

  private final Table table;
  private final Set<Row> skipped;
  private final int[] stored;
  private final boolean canonical;
  private final LongAdder progress;

  /** For each range: the source's checksum minus the target's, and the size of both. */
  private final long[] checksums = new long[1 << RANGE_BITS];

  private final long[] rowCounts = new long[1 << RANGE_BITS];
  private final long[] characters = new long[1 << RANGE_BITS];

  /** Takes a row and its side: 1 for the source, -1 for the target. */
  private interface Visitor {
    void visit(Row row, int side);
  }

  /** A comparison that leaves out the rows with some identifying values. */
  TableComparison(Table table, Set<Row> skipped, LongAdder progress) {
    this.table = table.withGeneratedValues();
    this.stored =
        this.table.positions(
            table.hasKey()
                ? Arrays.stream(table.identifying()).mapToObj(table.columnNames()::get).toList()
                : table.columnNames());
    this.canonical =
        this.table.columns().stream().allMatch(column -> column.type().kind().isCanonical());
    this.skipped =
        skipped.stream().map(identity -> canonical(identity, stored)).collect(Collectors.toSet());
    this.progress = progress;
  }

  /** Returns a line for each row that differs, up to a limit. */
  List<String> run(Snapshot.Reader source, SqlConnection target) throws SQLException {
    scan(
        source,
        target,
        (row, side) -> {
          int range = range(row);
          checksums[range] += side * hash(row);
          rowCounts[range]++;
          row.values().forEach(value -> characters[range] += value == null ? 0 : value.length());
          progress.add(side > 0 ? 1 : 0);
        });
    int[] differing =
        IntStream.range(0, checksums.length).filter(range -> checksums[range] != 0).toArray();
    if (differing.length == 0) {
      return List.of();
    }
    BitSet examined = affordable(differing);
    Map<Row, Integer> surplus = new LinkedHashMap<>();
    scan(
        source,
        target,
        (row, side) -> {
          if (examined.get(range(row))) {
            surplus.merge(row, side, (a, b) -> a + b == 0 ? null : a + b);
          }
        });
    List<String> lines = describe(surplus);
    if (lines.size() > SHOWN_ROWS || examined.cardinality() < differing.length) {
      int atLeast = lines.size() + differing.length - examined.cardinality();
      lines = new ArrayList<>(lines.subList(0, Math.min(lines.size(), SHOWN_ROWS)));
      lines.add("table %s: at least %d rows differ in all".formatted(table.source(), atLeast));
    }
    return lines;
  }

  private BitSet affordable(int[] differing) {
    BitSet examined = new BitSet();
    long rows = 0;
    long size = 0;
    for (int i = 0;
        i < differing.length && rows < COLLECTED_ROWS && size < COLLECTED_CHARACTERS;
        i++) {
      examined.set(differing[i]);
      rows += rowCounts[differing[i]];
      size += characters[differing[i]];
    }
    return examined;
  }

  private void scan(Snapshot.Reader source, SqlConnection target, Visitor visitor)
      throws SQLException {
    int[] all = IntStream.range(0, table.columns().size()).toArray();
    Visitor filtered =
        (given, side) -> {
          Row row = canonical(given, all);
          if (skipped.isEmpty() || !skipped.contains(row.select(stored))) {
            visitor.visit(row, side);
          }
        };
    source.read(
        table,
        KeyRange.ALL,
        line -> filtered.visit(Row.ofCopyLine(new String(line, StandardCharsets.UTF_8)), 1));
    Target.read(target, Target.allRows(table), line -> filtered.visit(Row.ofCopyLine(line), -1));
  }

  /** The canonical form of values that belong to the columns at these positions. */
  private Row canonical(Row row, int[] positions) {
    if (canonical) {
      return row;
    }
    @Nullable String[] values = new String[row.size()];
    for (int i = 0; i < values.length; i++) {
      String value = row.get(i);
      values[i] =
          value == null ? null : table.columns().get(positions[i]).type().kind().canonical(value);
    }
    return new Row(values);
  }

  private int range(Row row) {
    return (int) (hash(table.identity(row)) >>> (Long.SIZE - RANGE_BITS));
  }

  private static long hash(Row row) {
    return HASHER.hashToLong(
        row,
        (values, sink) -> {
          for (int i = 0; i < values.size(); i++) {
            sink.putBoolean(values.get(i) == null).putString(values.text(i));
          }
        });
  }

  private List<String> describe(Map<Row, Integer> surplus) {
    Map<Row, List<Row>> byIdentity = new LinkedHashMap<>();
    surplus
        .keySet()
        .forEach(row ->
            byIdentity.computeIfAbsent(table.identity(row), _ -> new ArrayList<>()).add(row));
    List<String> lines = new ArrayList<>();
    for (List<Row> versions : byIdentity.values()) {
      Row first = versions.getFirst(); // the source's, if there are two
      int count = requireNonNull(surplus.get(first));
      String times = Math.abs(count) > 1 ? " (" + Math.abs(count) + " times)" : "";
      String difference =
          versions.size() > 1
              ? columns(first, versions.get(1))
              : (count > 0 ? "missing in the target" : "only in the target") + times;
      lines.add(table.describe(first) + ": " + difference);
    }
    return lines;
  }

  private String columns(Row source, Row target) {
    return IntStream.range(0, source.size())
        .filter(i -> !Objects.equals(source.get(i), target.get(i)))
        .mapToObj(i ->
            "column %s is %s in the source and %s in the target"
                .formatted(
                    table.columns().get(i).sourceName(),
                    Table.abbreviate(source.get(i)),
                    Table.abbreviate(target.get(i))))
        .collect(Collectors.joining("; "));
  }
}
