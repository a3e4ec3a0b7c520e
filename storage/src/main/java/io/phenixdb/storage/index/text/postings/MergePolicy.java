package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.postings.TextIndex.Part;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the parts to merge: eight of about the same size, so that each row is rewritten once for
 * every eightfold growth, or one in which a quarter of the rows is deleted. Stateless.
 */
final class MergePolicy {
  private static final int PARTS = 8;
  private static final int LEVEL_BITS = 3;
  private static final int GONE_SHARE = 4;

  /** A part does not grow beyond this by merging. */
  private static final long MOST_BYTES = 1L << 30;

  private static final int MOST_DOCUMENTS = 1 << 24;

  private MergePolicy() {}

  /** Parts that should become one, or none. */
  static List<Part> due(List<Part> parts) {
    for (Part part : parts) {
      int documents = part.rows().documents();
      if ((documents - part.live()) * (long) GONE_SHARE > documents) {
        return List.of(part);
      }
    }
    for (int level = 0; level * LEVEL_BITS < Integer.SIZE; level++) {
      List<Part> same = new ArrayList<>();
      long bytes = 0;
      long documents = 0;
      for (Part part : parts) {
        if (level(part) == level && same.size() < PARTS) {
          same.add(part);
          bytes += part.rows().sizeBytes();
          documents += part.rows().documents();
        }
      }
      if (same.size() == PARTS && bytes <= MOST_BYTES && documents <= MOST_DOCUMENTS) {
        return same;
      }
    }
    return List.of();
  }

  private static int level(Part part) {
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(part.rows().documents());
    return bits / LEVEL_BITS;
  }
}
