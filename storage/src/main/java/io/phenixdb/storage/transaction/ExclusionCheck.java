package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.FigureKey;
import io.phenixdb.storage.column.type.RangeKey;
import io.phenixdb.storage.engine.KeyText;
import io.phenixdb.storage.engine.Violations;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.table.IndexColumns;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for two rows that violate an {@link IndexConstraint}. Rows are grouped by the columns that
 * must be equal. A group is sorted by its first range, so that only overlapping rows are compared.
 * Used for one check.
 */
final class ExclusionCheck {
  private static final int FETCHED_ROWS = 2_048;
  private static final int GROUPS_AT_ONCE = 128;

  /** A search for the neighbours of a row costs about as much as comparing this many rows. */
  private static final int ROWS_A_SEARCH = 32;

  private final TableReader reader;
  private final TableDefinition table;
  private final IndexDefinition index;
  private final IndexConstraint constraint;
  private final List<Integer> equal;
  private final List<Integer> different;
  private final List<Integer> overlapping;
  private final KeyEncoder encoder = new KeyEncoder();

  /** The rows that count. */
  interface Rows {
    /** Finds those that have the key of a row in some columns. */
    BiFunction<ColumnVector[], Integer, long[]> byKey(List<Integer> ordinals);

    /** The same for several keys at once. */
    default Function<Batch, long[][]> byKeys(List<Integer> ordinals) {
      BiFunction<ColumnVector[], Integer, long[]> one = byKey(ordinals);
      return keys -> {
        ColumnVector[] values = TransactionReader.columns(keys);
        return IntStream.range(0, keys.size())
            .mapToObj(row -> one.apply(values, row))
            .toArray(long[][]::new);
      };
    }

    /** Finds those in some ranges of an index; null if that index cannot be read here. */
    @Nullable Function<List<KeyRange>, IndexCursor> inRanges(IndexColumns columns);

    /** All of them. */
    long[] all();

    /** Whether a row that takes part in a violation stays as it is. It may wait to find out. */
    default boolean stays(long rowId) {
      return true;
    }
  }

  /** The values of a row that are not compared for equality. */
  private record Member(
      long rowId, List<RangeKey> ranges, List<FigureKey> figures, List<ByteBuffer> others)
      implements OverlapLocks.Extent {
    /** Orders by the start of the first range, or else of the first figure. */
    int compareStart(Member other) {
      if (!ranges.isEmpty()) {
        return ranges.getFirst().compareLower(other.ranges.getFirst());
      }
      return figures.isEmpty()
          ? 0
          : Double.compare(figures.getFirst().left(), other.figures.getFirst().left());
    }

    /** Whether a row that is later in that order starts before this one ends. */
    boolean reaches(Member later) {
      return ranges.isEmpty()
          ? figures.isEmpty() || figures.getFirst().reaches(later.figures.getFirst())
          : ranges.getFirst().overlaps(later.ranges.getFirst());
    }

    @Override
    public boolean conflictsWith(OverlapLocks.Extent extent) {
      return extent instanceof Member other
          && IntStream.range(0, ranges.size())
              .allMatch(i -> ranges.get(i).overlaps(other.ranges.get(i)))
          && IntStream.range(0, figures.size())
              .allMatch(i -> figures.get(i).overlaps(other.figures.get(i)))
          && IntStream.range(0, others.size())
              .noneMatch(i -> others.get(i).equals(other.others.get(i)));
    }
  }

  ExclusionCheck(TableReader reader, IndexDefinition index) {
    this.reader = reader;
    this.table = reader.table();
    this.index = index;
    this.constraint = Objects.requireNonNull(index.constraint());
    this.equal = constraint.columns(index, IndexConstraint.Operator.EQUAL);
    this.different = constraint.columns(index, IndexConstraint.Operator.NOT_EQUAL);
    this.overlapping = constraint.columns(index, IndexConstraint.Operator.OVERLAPS);
  }

  /**
   * Checks the groups that some rows belong to.
   *
   * @throws DatabaseException 23P01, or 23505 for a key
   */
  void check(long[] rowIds, Rows rows) {
    List<IndexPrefix> intervals = index.intervalIndexes(table);
    if (intervals.isEmpty()
        || rowIds.length > reader.estimatedRows() / ROWS_A_SEARCH
        || !checkNeighbours(rowIds, intervals.getFirst(), rows)) {
      checkGroups(rowIds, rows);
    }
  }

  /** Compares each row with those that an interval index finds; false if it is not available. */
  private boolean checkNeighbours(long[] rowIds, IndexPrefix interval, Rows rows) {
    IndexColumns columns = new IndexColumns(table, interval);
    Function<List<KeyRange>, IndexCursor> search = rows.inRanges(columns);
    for (int from = 0; search != null && from < rowIds.length; from += FETCHED_ROWS) {
      ColumnVector[] key = fetch(part(rowIds, from), interval.columns());
      for (int row = 0; row < key[0].size(); row++) {
        if (!ForeignKeys.anyNull(key, row)) {
          checkGroup(search.apply(columns.overlapping(key, row)).rest(), rows);
        }
      }
    }
    return search != null;
  }

  private void checkGroups(long[] rowIds, Rows rows) {
    if (equal.isEmpty()) {
      checkGroup(rowIds.length == 0 ? rowIds : rows.all(), rows);
      return;
    }
    Function<Batch, long[][]> lookup = rows.byKeys(equal);
    Set<Long> checked = new HashSet<>();
    for (int from = 0; from < rowIds.length; from += FETCHED_ROWS) {
      long[] part = part(rowIds, from);
      Batch keys = Batch.of(part.length, fetch(part, equal));
      ColumnVector[] values = TransactionReader.columns(keys);
      Set<List<ByteBuffer>> distinct = new HashSet<>();
      int[] asked =
          IntStream.range(0, part.length)
              .filter(row ->
                  !ForeignKeys.anyNull(values, row)
                      && !checked.remove(part[row])
                      && distinct.add(keys(values, row)))
              .toArray();
      for (int first = 0; first < asked.length; first += GROUPS_AT_ONCE) {
        int[] some =
            Arrays.copyOfRange(asked, first, Math.min(asked.length, first + GROUPS_AT_ONCE));
        List<long[]> groups =
            Stream.of(lookup.apply(keys.select(some, some.length)))
                .filter(group -> group.length > 1)
                .toList();
        checkGroups(groups, rows);
        groups.stream().flatMapToLong(Arrays::stream).forEach(checked::add);
      }
    }
  }

  /** Reads the rows of all groups together, since they may be on other nodes. */
  private void checkGroups(List<long[]> groups, Rows rows) {
    Map<Long, Member> members = new HashMap<>();
    members(groups.stream().flatMapToLong(Arrays::stream).toArray())
        .forEach(member -> members.put(member.rowId(), member));
    for (long[] group : groups) {
      compare(
          Arrays.stream(group)
              .mapToObj(members::get)
              .filter(Objects::nonNull)
              .collect(Collectors.toCollection(ArrayList::new)),
          rows);
    }
  }

  /**
   * Waits for the open transactions whose rows conflict with some own rows, and shows those to
   * later ones.
   */
  void lock(long[] rowIds, OverlapLocks locks) {
    for (int from = 0; from < rowIds.length; from += FETCHED_ROWS) {
      List<Member> members = members(part(rowIds, from));
      ColumnVector[] key = fetch(members.stream().mapToLong(Member::rowId).toArray(), equal);
      for (int row = 0; row < members.size(); row++) {
        if (!ForeignKeys.anyNull(key, row)) {
          locks.take(
              OverlapLocks.Group.of(table, index.name().name(), equal, key, row), members.get(row));
        }
      }
    }
  }

  private static long[] part(long[] rowIds, int from) {
    return Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + FETCHED_ROWS));
  }

  private ColumnVector[] fetch(long[] rowIds, List<Integer> ordinals) {
    int[] columns = ordinals.stream().mapToInt(Integer::intValue).toArray();
    return TransactionReader.columns(
        reader.peek(rowIds, rowIds.length, columns, new ScanStatistics()));
  }

  private void checkGroup(long[] rowIds, Rows rows) {
    compare(members(rowIds), rows);
  }

  private void compare(List<Member> members, Rows rows) {
    members.sort(Member::compareStart);
    for (int i = 0; i < members.size(); i++) {
      Member first = members.get(i);
      for (Member second : members.subList(i + 1, members.size())) {
        if (!first.reaches(second)) {
          break;
        }
        if (first.conflictsWith(second) && rows.stays(first.rowId) && rows.stays(second.rowId)) {
          // An own row has a negative id, and its values are no secret of another user.
          throw violation(Math.min(first.rowId, second.rowId), Math.max(first.rowId, second.rowId));
        }
      }
    }
  }

  /** The rows that can conflict: those without NULL and without an empty range. */
  private List<Member> members(long[] rowIds) {
    List<Member> members = new ArrayList<>();
    for (int from = 0; from < rowIds.length; from += FETCHED_ROWS) {
      long[] part = part(rowIds, from);
      ColumnVector[] ranges = fetch(part, overlapping);
      ColumnVector[] others = fetch(part, different);
      for (int row = 0; row < part.length; row++) {
        if (!ForeignKeys.anyNull(ranges, row) && !ForeignKeys.anyNull(others, row)) {
          Member member =
              new Member(part[row], ranges(ranges, row), figures(ranges, row), keys(others, row));
          if (member.ranges.size() + member.figures.size() == ranges.length) {
            members.add(member);
          }
        }
      }
    }
    return members;
  }

  /** The ranges of a row that are not empty. */
  private static List<RangeKey> ranges(ColumnVector[] columns, int row) {
    List<RangeKey> ranges = new ArrayList<>(columns.length);
    for (ColumnVector column : columns) {
      BytesColumn values = (BytesColumn) column;
      RangeKey range =
          FigureKey.supports(values.type())
              ? null
              : RangeKey.of(values.type(), values.bytes(), values.start(row), values.keyEnd(row));
      if (range != null) {
        ranges.add(range);
      }
    }
    return ranges;
  }

  private static List<FigureKey> figures(ColumnVector[] columns, int row) {
    return Arrays.stream(columns)
        .filter(column -> FigureKey.supports(column.type()))
        .map(column -> FigureKey.of(column.type(), ((BytesColumn) column).get(row)))
        .toList();
  }

  private List<ByteBuffer> keys(ColumnVector[] columns, int row) {
    List<ByteBuffer> keys = new ArrayList<>(columns.length);
    for (ColumnVector column : columns) {
      keys.add(ByteBuffer.wrap(encoder.clear().append(column.type(), column, row).before()));
    }
    return keys;
  }

  private DatabaseException violation(long rowId, long otherId) {
    List<Integer> columns = index.columns().subList(0, constraint.operators().size());
    ColumnVector[] values = fetch(new long[] {rowId}, columns);
    String name = index.name().name();
    if (constraint.kind() != IndexConstraint.Kind.EXCLUDE) {
      return UniqueKeys.violation(table, new KeyDefinition(name, columns), values, 0);
    }
    return new DatabaseException(
            SqlState.EXCLUSION_VIOLATION,
            "the key "
                + KeyText.of(values, 0)
                + " conflicts with another row of table "
                + table.name()
                + " (exclusion constraint "
                + name
                + ")")
        .about(new ErrorSubject(table.name().schema(), table.name().name(), "", name))
        .worded(
            Violations.conflict(
                name,
                Violations.Key.of(table, columns, values, 0),
                Violations.Key.of(table, columns, fetch(new long[] {otherId}, columns), 0)));
  }
}
