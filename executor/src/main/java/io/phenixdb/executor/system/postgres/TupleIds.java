package io.phenixdb.executor.system.postgres;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Row ids in the text form of PostgreSQL's {@code tid}: an unsigned block of 32 bits and an offset
 * from 1. The negative ids of uncommitted rows have the upper half of the blocks. Stateless.
 */
final class TupleIds {
  private static final Pattern TEXT = Pattern.compile("\\s*\\((\\d{1,10}),\\s*(\\d{1,5})\\)\\s*");
  private static final int OFFSETS = 65_535;
  private static final long MAX_BLOCK = 0xffff_ffffL;

  private TupleIds() {}

  static String text(long rowId) {
    long index = rowId - 1;
    return "("
        + (Math.floorDiv(index, OFFSETS) & MAX_BLOCK)
        + ","
        + (Math.floorMod(index, OFFSETS) + 1)
        + ")";
  }

  /** The row id of a text; null if it is malformed. */
  static @Nullable Long parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return null;
    }
    long block = Long.parseLong(parts.group(1));
    int offset = Integer.parseInt(parts.group(2));
    return block > MAX_BLOCK || offset > OFFSETS
        ? null
        : Long.valueOf((long) (int) block * OFFSETS + offset);
  }
}
