package io.phenixdb.storage.table.search;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.spi.RowComparison;
import io.phenixdb.storage.index.text.postings.TextIndex;
import io.phenixdb.storage.index.text.postings.WordDigest;
import java.util.List;

/**
 * A full-text index against its table, by the sum of a hash of each row's id, words and their
 * places, which needs a bit a row of memory.
 */
final class TextComparison implements RowComparison {
  private final TextIndex index;
  private final List<Integer> columns;
  private final RowIdSet rowIds = new RowIdSet();
  private long sum;

  TextComparison(TextIndex index, List<Integer> columns) {
    this.index = index;
    this.columns = columns;
  }

  @Override
  public void add(long tableId, long[] ids, Batch rows) {
    for (int row = 0; row < rows.size(); row++) {
      rowIds.add(ids[row]);
      sum +=
          hash(
              ids[row],
              WordDigest.of(index.analyzer(), TextIndexMaintainer.texts(rows, columns, row)));
    }
  }

  private static long hash(long rowId, long digest) {
    long mixed = (rowId * 0x9E3779B97F4A7C15L + digest) * 0xD6E8FEB86659FD93L;
    return mixed ^ mixed >>> 32;
  }

  @Override
  public List<String> problems() {
    long[] found = new long[2]; // rows, sum
    index.digests((rowId, digest) -> {
      if (rowIds.accepts(rowId)) {
        found[0]++;
        found[1] += hash(rowId, digest);
      }
    });
    if (found[0] != rowIds.size()) {
      return List.of("it has " + found[0] + " of " + rowIds.size() + " rows");
    }
    return found[1] == sum ? List.of() : List.of("it has other words than the table");
  }
}
