package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.table.segment.SegmentFooter.Block;
import io.phenixdb.storage.tier.ObjectStore.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The parts of a segment that are read when a database is opened: header, footer, row ids, begin
 * timestamps, and the columns of keys. Stateless.
 */
final class SegmentIndex {
  private SegmentIndex() {}

  /** Where they are, ascending; those that follow each other without a gap are one. */
  static List<Span> spans(SegmentFooter footer, long sizeBytes, Set<Integer> columnIds) {
    List<Span> spans = new ArrayList<>();
    spans.add(new Span(0, SegmentFooter.HEADER_BYTES));
    long end = SegmentFooter.HEADER_BYTES;
    for (Block block : footer.blocks()) {
      for (int position = 0; position < footer.columns().size(); position++) {
        Span span = block.parts().get(position).span();
        if (position < 2
            || position == footer.series().numbersPosition()
            || columnIds.contains(footer.columns().get(position).id())) {
          append(spans, span);
        }
        end = Math.max(end, span.endBytes());
      }
    }
    append(spans, new Span(end, Math.toIntExact(sizeBytes - end)));
    return spans;
  }

  private static void append(List<Span> spans, Span next) {
    Span last = spans.getLast();
    if (last.endBytes() == next.offsetBytes()) {
      int length = Math.addExact(last.lengthBytes(), next.lengthBytes());
      spans.set(spans.size() - 1, new Span(last.offsetBytes(), length));
    } else {
      spans.add(next);
    }
  }
}
