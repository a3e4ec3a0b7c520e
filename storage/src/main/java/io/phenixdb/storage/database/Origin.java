package io.phenixdb.storage.database;

import io.phenixdb.storage.table.segment.SegmentFooters;

/**
 * What an engine that opens as a new branch knows from its template.
 *
 * @param isBranch whether its derived indexes are loaded only when they are used
 * @param footers of the segments that the template has open
 */
record Origin(boolean isBranch, SegmentFooters footers) {
  /** For every other opening. */
  static final Origin NONE = new Origin(false, SegmentFooters.NONE);

  static Origin of(StorageDatabase template) {
    return new Origin(
        true,
        SegmentFooters.of(
            template.state().tables().stream().flatMap(table -> table.segments().stream())));
  }
}
