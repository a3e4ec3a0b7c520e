package io.phenixdb.storage.catalog;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Assigns the positions of the hash ring to the shards 1 to {@link #count}. Shard 0 owns no
 * position: it holds the tables that are not distributed. A shard that was merged into another owns
 * none either, until it is used again. A {@link ShardLayout} also has such a map for its groups.
 *
 * @param ranges ascending and starting at position 0; empty for a database without shards
 */
public record ShardMap(List<Range> ranges) {
  /** The map of a database without shards. */
  public static final ShardMap NONE = new ShardMap(List.of());

  /** The number of positions on the ring. */
  public static final long RING = 1L << 32;

  /** The most shards of a database. */
  public static final int MAX_SHARDS = 1_023;

  /** The most groups in one process. Each is a storage engine with its own threads. */
  public static final int MAX_GROUPS_PER_NODE = 32;

  /** The positions from {@code first} up to the next range. */
  public record Range(long first, int shard) {}

  public ShardMap {
    ranges = List.copyOf(ranges);
    long previous = -1;
    for (Range range : ranges) {
      boolean ascends = previous < 0 ? range.first() == 0 : range.first() > previous;
      if (!ascends || range.first() >= RING || range.shard() < 1 || range.shard() > MAX_SHARDS) {
        throw new IllegalArgumentException("invalid shard map " + ranges);
      }
      previous = range.first();
    }
  }

  /** The number of shards besides shard 0. */
  public int count() {
    int count = 0;
    for (Range range : ranges) {
      count = Math.max(count, range.shard());
    }
    return count;
  }

  /** The shards that own positions, in ascending order. */
  public int[] owners() {
    return ranges.stream().mapToInt(Range::shard).distinct().sorted().toArray();
  }

  /** The shard that owns a position, in logarithmic time. */
  public int ownerAt(long position) {
    int low = 0;
    int high = ranges.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (ranges.get(middle).first() <= position) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return ranges.get(low).shard();
  }

  /** The number of positions that a shard owns. */
  public long positions(int shard) {
    return IntStream.range(0, ranges.size())
        .filter(i -> ranges.get(i).shard() == shard)
        .mapToLong(i -> end(i) - ranges.get(i).first())
        .sum();
  }

  /** The map in which another number stands for each owner. */
  ShardMap renumbered(int[] numbers) {
    List<Range> joined = new ArrayList<>();
    for (Range range : ranges) {
      if (joined.isEmpty() || joined.getLast().shard() != numbers[range.shard()]) {
        joined.add(new Range(range.first(), numbers[range.shard()]));
      }
    }
    return new ShardMap(joined);
  }

  /** For each owner, how many of its positions the owners of another map have. */
  Map<Integer, Map<Integer, Long>> overlaps(ShardMap other) {
    Map<Integer, Map<Integer, Long>> overlaps = new TreeMap<>();
    int own = 0;
    int theirs = 0;
    for (long at = 0; at < RING && !other.ranges.isEmpty(); ) {
      long next = Math.min(end(own), other.end(theirs));
      overlaps
          .computeIfAbsent(ranges.get(own).shard(), _ -> new TreeMap<>())
          .merge(other.ranges.get(theirs).shard(), next - at, Long::sum);
      own += end(own) == next ? 1 : 0;
      theirs += other.end(theirs) == next ? 1 : 0;
      at = next;
    }
    return overlaps;
  }

  /** Whether all shards up to the last own the same share. */
  public boolean hasEqualShares() {
    return IntStream.rangeClosed(1, count())
        .allMatch(shard -> Math.abs(positions(shard) - RING / count()) <= 1);
  }

  private long end(int range) {
    return range + 1 < ranges.size() ? ranges.get(range + 1).first() : RING;
  }

  /**
   * The map with more shards, in which all own the same share. Positions change their owner only as
   * far as that requires.
   *
   * @throws DatabaseException 22023 for fewer than one shard, 54000 above {@link #MAX_SHARDS}
   */
  public ShardMap adding(int more) {
    return equalShares(IntStream.concat(IntStream.of(owners()), IntStream.of(unused(more))));
  }

  /**
   * The map with at least some number of shards, in which all own the same share.
   *
   * @throws DatabaseException 54000 as {@link #adding}
   */
  public ShardMap resharding(int atLeast) {
    return atLeast > count()
        ? adding(atLeast - owners().length)
        : equalShares(IntStream.rangeClosed(1, count()));
  }

  private ShardMap equalShares(IntStream owners) {
    int[] shards = owners.sorted().toArray();
    long[] wanted = new long[shards[shards.length - 1] + 1];
    for (int i = 0; i < shards.length; i++) {
      wanted[shards[i]] = RING * (i + 1) / shards.length - RING * i / shards.length;
    }
    return (ranges.isEmpty() ? new ShardMap(List.of(new Range(0, 1))) : this).resized(wanted);
  }

  /**
   * The map in which a new shard owns half of the positions of an existing one.
   *
   * @throws DatabaseException 22023 for a shard that cannot be split, 54000 as {@link #adding}
   */
  public ShardMap splitting(int shard) {
    requirePositions(shard, 2, "split");
    int taker = unused(1)[0];
    long[] wanted = shares(Math.max(count(), taker));
    wanted[taker] = wanted[shard] / 2;
    wanted[shard] -= wanted[taker];
    return resized(wanted);
  }

  /**
   * The map in which the higher of two shards owns the positions of both, so that {@link #count}
   * stays.
   *
   * @throws DatabaseException 22023 unless they are two shards that own positions
   */
  public ShardMap merging(int one, int other) {
    requirePositions(one, 1, "merged");
    requirePositions(other, 1, "merged");
    if (one == other) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "shard " + one + " cannot be merged with itself");
    }
    long[] wanted = shares(count());
    wanted[Math.max(one, other)] = wanted[one] + wanted[other];
    wanted[Math.min(one, other)] = 0;
    return resized(wanted);
  }

  private long[] shares(int lastShard) {
    return IntStream.rangeClosed(0, lastShard).mapToLong(this::positions).toArray();
  }

  private void requirePositions(int shard, int atLeast, String action) {
    if (positions(shard) < atLeast) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "shard %s cannot be %s: it owns no range of the hash ring; sys.shards lists the shards"
              .formatted(shard, action));
    }
  }

  /** The lowest numbers of shards that own nothing. */
  private int[] unused(int more) {
    int[] owners = owners();
    if (more < 1) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "cannot add " + more + " shards; add at least one");
    }
    if (more > MAX_SHARDS - owners.length) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "cannot add %s shards to %s; a database has at most %s"
              .formatted(more, owners.length, MAX_SHARDS));
    }
    return IntStream.rangeClosed(1, MAX_SHARDS)
        .filter(shard -> Arrays.binarySearch(owners, shard) < 0)
        .limit(more)
        .toArray();
  }

  /** Each shard keeps its first positions. The surplus goes to the shards that have too few. */
  private ShardMap resized(long[] wanted) {
    long[] keep = new long[wanted.length];
    long[] lack = new long[wanted.length];
    for (int shard = 1; shard < wanted.length; shard++) {
      keep[shard] = Math.min(wanted[shard], positions(shard));
      lack[shard] = wanted[shard] - keep[shard];
    }
    List<Range> resized = new ArrayList<>();
    int taker = 1;
    for (int i = 0; i < ranges.size(); i++) {
      int owner = ranges.get(i).shard();
      long at = ranges.get(i).first();
      at += take(resized, new Range(at, owner), end(i), keep);
      while (at < end(i)) {
        while (lack[taker] == 0) {
          taker++;
        }
        at += take(resized, new Range(at, taker), end(i), lack);
      }
    }
    return new ShardMap(resized);
  }

  /** Appends as much of a range as its shard may still take, and returns that length. */
  private static long take(List<Range> ranges, Range range, long end, long[] allowance) {
    long length = Math.min(end - range.first(), allowance[range.shard()]);
    allowance[range.shard()] -= length;
    if (length > 0 && (ranges.isEmpty() || ranges.getLast().shard() != range.shard())) {
      ranges.add(range);
    }
    return length;
  }
}
