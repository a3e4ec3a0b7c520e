package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.report.HeatClass;
import io.phenixdb.storage.table.segment.Segment;

/** The tier of a segment's rows, and their heat class if they are sorted by it. */
record Placement(TierPlace place, HeatClass heat) {

  /** The tier that they are kept like. */
  Tier tier() {
    return place.tier();
  }

  /** That of a segment. */
  static Placement of(Segment segment) {
    return new Placement(segment.place(), segment.reads().placedAs());
  }

  /** The same rows elsewhere. */
  Placement in(TierPlace other) {
    return new Placement(other, heat);
  }
}
