package io.phenixdb.storage.table.segment;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The decoded footers of some segments, for an engine that opens the same objects. Immutable. */
public final class SegmentFooters {
  public static final SegmentFooters NONE = new SegmentFooters(Map.of());

  /** By the names of their objects, which contain a digest of the content. */
  private final Map<String, SegmentFooter> footers;

  private SegmentFooters(Map<String, SegmentFooter> footers) {
    this.footers = footers;
  }

  /** The footers of open segments. */
  public static SegmentFooters of(Stream<Segment> segments) {
    Map<String, SegmentFooter> footers = new HashMap<>();
    segments.forEach(segment -> footers.put(segment.name(), segment.footer()));
    return new SegmentFooters(footers);
  }

  @Nullable SegmentFooter find(String name) {
    return footers.get(name);
  }
}
