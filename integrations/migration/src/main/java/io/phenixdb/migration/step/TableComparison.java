package io.phenixdb.migration.step;

import static java.util.Objects.requireNonNull;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.model.Digest;
import io.phenixdb.migration.model.KeyFilter;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.Audit;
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
 * Compares one table of two snapshots. If the digest that the source computes is that of the
 * target's rows, the source sends no row.
 *
 * <p>Otherwise rows differ, or only the texts of equal numbers do. The first pass then sums the
 * hashes of the rows in each range of hashed keys. It needs no order, so collations do not matter,
 * and it takes constant memory. Only if checksums differ, a second pass collects the rows of those
 * ranges. Used once.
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
  private record Ranges(long[] checksums, long[] rowCounts, long[] characters) {
    Ranges() {
      this(new long[1 << RANGE_BITS], new long[1 << RANGE_BITS], new long[1 << RANGE_BITS]);
    }
  }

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
  List<String> run(Audit source, SqlConnection target) throws SQLException {
    Digest digest = source.digest(table);
    if (digest.hash() != null && skipped.isEmpty()) {
      Digest.Builder ofTarget = new Digest.Builder();
      Target.read(target, Target.allRows(table), ofTarget::add);
      if (digest.equals(ofTarget.build())) {
        progress.add(digest.rows());
        return List.of();
      }
    }
    return compareRanges(source, target, digest);
  }

  /** The same for the rows that pass some filters. */
  List<String> run(Audit source, SqlConnection target, List<KeyFilter> filters)
      throws SQLException {
    Map<Row, Integer> surplus = new LinkedHashMap<>();
    for (KeyFilter filter : filters) {
      int position = table.columns().indexOf(filter.column());
      Set<String> wanted = Set.copyOf(filter.values());
      scan(
          source,
          target,
          filter,
          (row, side) -> {
            if (wanted.contains(row.text(position))) {
              surplus.merge(row, side, (a, b) -> a + b == 0 ? null : a + b);
              progress.add(side > 0 ? 1 : 0);
            }
          });
    }
    return describe(surplus).stream().limit(SHOWN_ROWS).toList();
  }

  private List<String> compareRanges(Audit source, SqlConnection target, Digest digest)
      throws SQLException {
    Ranges ranges = new Ranges();
    long[] checksums = ranges.checksums();
    Digest received =
        scan(
            source,
            target,
            null,
            (row, side) -> {
              int range = range(row);
              checksums[range] += side * hash(row);
              ranges.rowCounts()[range]++;
              row.values()
                  .forEach(
                      value -> ranges.characters()[range] += value == null ? 0 : value.length());
              progress.add(side > 0 ? 1 : 0);
            });
    if (!digest.confirms(received)) {
      return List.of(
          "table %s: the %s rows that the source has sent are not the %s that it has counted and hashed"
              .formatted(table.source(), received.rows(), digest.rows()));
    }
    int[] differing =
        IntStream.range(0, checksums.length).filter(range -> checksums[range] != 0).toArray();
    if (differing.length == 0) {
      return List.of();
    }
    BitSet examined = affordable(differing, ranges);
    Map<Row, Integer> surplus = new LinkedHashMap<>();
    scan(
        source,
        target,
        null,
        (row, side) -> {
          if (examined.get(range(row))) {
            surplus.merge(row, side, (a, b) -> a + b == 0 ? null : a + b);
          }
        });
    List<String> lines = describe(surplus);
    if (lines.size() > SHOWN_ROWS || examined.cardinality() < differing.length) {
      int atLeast = lines.size() + differing.length - examined.cardinality();
      lines = new ArrayList<>(lines.subList(0, Math.min(lines.size(), SHOWN_ROWS)));
      lines.add("table %s: at least %s rows differ in all".formatted(table.source(), atLeast));
    }
    return lines;
  }

  private static BitSet affordable(int[] differing, Ranges ranges) {
    BitSet examined = new BitSet();
    long rows = 0;
    long size = 0;
    for (int i = 0;
        i < differing.length && rows < COLLECTED_ROWS && size < COLLECTED_CHARACTERS;
        i++) {
      examined.set(differing[i]);
      rows += ranges.rowCounts()[differing[i]];
      size += ranges.characters()[differing[i]];
    }
    return examined;
  }

  /** Visits the rows of both sides, and returns the digest of the source's. */
  private Digest scan(
      Audit source, SqlConnection target, @Nullable KeyFilter filter, Visitor visitor)
      throws SQLException {
    int[] all = IntStream.range(0, table.columns().size()).toArray();
    Visitor filtered =
        (given, side) -> {
          Row row = canonical(given, all);
          if (skipped.isEmpty() || !skipped.contains(row.select(stored))) {
            visitor.visit(row, side);
          }
        };
    Digest.Builder received = new Digest.Builder();
    source.read(
        table,
        filter,
        row -> {
          received.add(row);
          filtered.visit(row, 1);
        });
    Target.read(
        target, Target.allRows(table) + KeyFilter.where(filter), row -> filtered.visit(row, -1));
    return received.build();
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
