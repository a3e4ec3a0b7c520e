package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.database.ShardLogs.Part;
import io.phenixdb.storage.database.ShardLogs.Tail;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShardLogsTest {
  private static Tail tail(long checkpointed, Map<Long, Part> parts) {
    return new Tail(checkpointed, new TreeMap<>(parts));
  }

  private static Part part(long index, Integer... participants) {
    return new Part(index, List.of(participants));
  }

  @Test
  void aCommitThatAllParticipantsHaveIsKept() {
    List<Tail> tails =
        List.of(
            tail(0, Map.of(10L, part(5, 0, 1, 2))),
            tail(0, Map.of(10L, part(1, 0, 1, 2))),
            tail(10, Map.of()));
    assertEquals(ShardLogs.WHOLE, ShardLogs.of(tails));
  }

  @Test
  void anIncompleteCommitTakesThoseThatFollowItOnEveryShard() {
    List<Tail> tails =
        List.of(
            tail(0, Map.of(5L, part(2, 0, 1), 30L, part(7, 0, 1))),
            tail(0, Map.of(5L, part(1, 0, 1), 20L, part(4, 1, 2), 30L, part(9, 0, 1))),
            tail(0, Map.of(10L, part(3, 2, 3), 20L, part(6, 1, 2))),
            tail(9, Map.of()));
    assertEquals(Map.of(0, 6L, 1, 3L, 2, 2L), ShardLogs.of(tails).lastIndexes());
  }

  @Test
  void aLaterCommitDoesNotStandForOneThatAFullDiskRefused() {
    List<Tail> tails =
        List.of(
            tail(0, Map.of(10L, part(1, 0, 1))),
            tail(0, Map.of(20L, part(1, 1, 2))),
            tail(0, Map.of(20L, part(1, 1, 2))));
    assertEquals(Map.of(0, 0L), ShardLogs.of(tails).lastIndexes());
  }
}
