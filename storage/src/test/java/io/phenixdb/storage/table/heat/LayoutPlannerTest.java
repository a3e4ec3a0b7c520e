package io.phenixdb.storage.table.heat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.table.heat.LayoutPlanner.Choice;
import io.phenixdb.storage.table.heat.LayoutPlanner.SegmentUse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Segments are written anew where that saves more than it costs. */
class LayoutPlannerTest {
  private static final int COLUMNS = 2;
  private static final long MEMORY_ROWS = 10_000;

  private static SegmentUse use(long id, double misses, double busyReads, double idleReads) {
    return new SegmentUse(
        id,
        32,
        misses,
        new double[] {busyReads, 0, 0, idleReads},
        new long[] {1_000, 0, 0, 130_072});
  }

  private static List<Long> chosen(double reluctance, SegmentUse... uses) {
    return LayoutPlanner.choose(List.of(uses), COLUMNS, MEMORY_ROWS, reluctance).stream()
        .map(choice -> choice.segment().segmentId())
        .toList();
  }

  @Test
  void busyRowsThatFitIntoMemoryPay() {
    List<Choice> choices =
        LayoutPlanner.choose(List.of(use(1, 50_000, 90_000, 1_000)), COLUMNS, MEMORY_ROWS, 1);
    assertEquals(1, choices.size());
    assertEquals(49_000, choices.getFirst().savedMisses(), 1_000);
  }

  @Test
  void fewMissesDoNotPayForWriting() {
    assertEquals(List.of(), chosen(1, use(1, 400, 90_000, 0)));
    assertEquals(List.of(1L), chosen(1, use(1, 8_000, 90_000, 0)));
    assertEquals(List.of(), chosen(16, use(1, 8_000, 90_000, 0)));
  }

  @Test
  void readsInRunsLeaveNothingToSave() {
    // Each miss serves many reads, of busy rows and idle ones alike.
    assertEquals(List.of(), chosen(1, use(1, 5_000, 90_000, 90_000)));
  }

  @Test
  void busyRowsThatDoNotFitIntoMemoryStay() {
    SegmentUse all =
        new SegmentUse(
            1, 32, 90_000, new double[] {100_000, 0, 0, 0}, new long[] {1_000_000, 0, 0, 0});
    assertEquals(List.of(), chosen(1, all));
  }

  @Test
  void theMostProfitableSegmentComesFirst() {
    SegmentUse less = use(1, 20_000, 90_000, 0);
    SegmentUse more = use(2, 50_000, 90_000, 0);
    assertEquals(List.of(2L, 1L), chosen(1, less, more));
    assertEquals(List.of(2L, 1L), chosen(1, more, less));
  }
}
