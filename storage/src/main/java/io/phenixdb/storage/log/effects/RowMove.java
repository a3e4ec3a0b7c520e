package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.read.RowIdSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Rows that every node of a cluster moves to a tier.
 *
 * @param rowIds committed rows of the table; not changed any more
 * @param reason for {@code sys.tier_moves}
 */
public record RowMove(long tableId, RowIdSet rowIds, TierPlace target, String reason) {
  /** The most that {@link RowIdSet#pieces} gives at once. */
  private static final int MAX_RUN_ROWS = 1 << 16;

  private static final int MAX_RUNS = 1 << 20;

  /** Writes it; row ids are runs, each as its distance from the one before and its length. */
  void write(ByteWriter out) {
    out.putVarLong(tableId);
    out.putString(target.tier().name());
    out.putString(target.own());
    out.putString(reason);
    long written = 0;
    for (Iterator<long[]> pieces = rowIds.pieces(); pieces.hasNext(); ) {
      long[] ids = pieces.next();
      int first = 0;
      for (int next = 1; next <= ids.length; next++) {
        if (next == ids.length || ids[next] != ids[next - 1] + 1) {
          out.putVarLong(next - first);
          out.putVarLong(ids[first] - written);
          written = ids[next - 1];
          first = next;
        }
      }
    }
    out.putVarLong(0);
  }

  static RowMove read(ByteReader in) {
    long tableId = in.getVarLong();
    TierPlace target = place(in);
    String reason = in.getString();
    RowIdSet rowIds = new RowIdSet();
    long last = 0;
    for (long length = in.getVarLong(); length != 0; length = in.getVarLong()) {
      if (length < 0 || length > MAX_RUN_ROWS) {
        throw in.corrupt("a run of " + length + " rows");
      }
      long first = last + in.getVarLong();
      last = first + length - 1;
      LongStream.rangeClosed(first, last).forEach(rowIds::add);
    }
    return new RowMove(tableId, rowIds, target, reason);
  }

  private static TierPlace place(ByteReader in) {
    String tier = in.getString();
    String own = in.getString();
    try {
      return new TierPlace(Tier.valueOf(tier), own);
    } catch (IllegalArgumentException e) {
      throw in.corrupt("the tier " + tier + " " + own);
    }
  }

  /** The same rows in moves whose records are a few megabytes at most. */
  public List<RowMove> split() {
    List<RowMove> parts = new ArrayList<>();
    RowIdSet part = new RowIdSet();
    long runs = 0;
    long last = -1;
    for (Iterator<long[]> pieces = rowIds.pieces(); pieces.hasNext(); ) {
      for (long rowId : pieces.next()) {
        runs += rowId == last + 1 ? 0 : 1;
        last = rowId;
        part.add(rowId);
      }
      if (runs >= MAX_RUNS || !pieces.hasNext()) {
        parts.add(new RowMove(tableId, part, target, reason));
        part = new RowIdSet();
        runs = 0;
      }
    }
    return parts;
  }
}
