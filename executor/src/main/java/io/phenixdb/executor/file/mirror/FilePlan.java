package io.phenixdb.executor.file.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Decides which data files of a mirror are kept, and which rows go to new ones. A file with a
 * deleted row is rewritten, because readers of single files cannot apply deletes. Small files are
 * merged once there are {@value #MANY} of similar size, which bounds write amplification.
 *
 * @param kept files that stay as they are
 * @param rows ids of the rows that new files have to hold
 */
record FilePlan(List<MirrorFile> kept, Roaring64Bitmap rows) {
  /** How many files of like size are too many; also how much larger the next size is. */
  static final int MANY = 8;

  /** What a file should have at most. */
  static final long FULL_BYTES = 256L << 20;

  private static final int MANY_BITS = 3;

  /** A data file and its rows. */
  record Held(MirrorFile file, Roaring64Bitmap rows) {}

  /**
   * Plans.
   *
   * @param files of the mirror, which have the right columns
   * @param live ids of the rows that it is to show
   */
  static FilePlan of(List<Held> files, Roaring64Bitmap live) {
    Roaring64Bitmap rest = copy(live);
    List<Held> whole = new ArrayList<>();
    for (Held each : files) {
      Roaring64Bitmap gone = copy(each.rows());
      gone.andNot(live);
      if (gone.isEmpty() && each.rows().isEmpty() == live.isEmpty()) {
        whole.add(each);
        rest.andNot(each.rows());
      }
    }
    Map<Integer, List<Held>> bySize = new HashMap<>();
    whole.forEach(
        each -> bySize.computeIfAbsent(size(each.file()), size -> new ArrayList<>()).add(each));
    List<MirrorFile> kept = new ArrayList<>();
    for (Held each : whole) {
      if (each.file().sizeBytes() < FULL_BYTES / 2
          && bySize.getOrDefault(size(each.file()), List.of()).size() >= MANY) {
        rest.or(each.rows());
      } else {
        kept.add(each.file());
      }
    }
    return new FilePlan(kept, rest);
  }

  private static int size(MirrorFile file) {
    return (Long.SIZE - Long.numberOfLeadingZeros(file.sizeBytes())) / MANY_BITS;
  }

  private static Roaring64Bitmap copy(Roaring64Bitmap rows) {
    Roaring64Bitmap copy = new Roaring64Bitmap();
    copy.or(rows);
    return copy;
  }
}
