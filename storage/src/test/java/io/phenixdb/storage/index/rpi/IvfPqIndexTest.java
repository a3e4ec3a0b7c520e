package io.phenixdb.storage.index.rpi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexConformance;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class IvfPqIndexTest implements VectorIndexConformance {

  @Override
  public VectorIndex create(int dimension, Distance distance) {
    return IvfPqIndex.create(dimension, distance, IvfPqOptions.defaults(), Accelerators.NONE);
  }

  @Override
  public void check(VectorIndex index) {
    if (index instanceof RpiIndex lists) {
      TreeChecks.check(lists);
    }
  }

  @Test
  void optionsSayHowManyListsAndSegments() {
    assertEquals(IvfPqOptions.defaults(), IvfPqOptions.of(Map.of()));
    IvfPqOptions options = IvfPqOptions.of(Map.of("lists", "100", "m", "16"));
    assertEquals(new IvfPqOptions(100, 16), options);
    assertEquals(1000, options.method().shape(100_000).targetLeaf());
    for (Map<String, String> wrong :
        List.of(Map.of("lists", "0"), Map.of("m", "x"), Map.of("fanout", "16"))) {
      DatabaseException error =
          assertThrows(DatabaseException.class, () -> IvfPqOptions.of(wrong), wrong.toString());
      assertEquals(SqlState.INVALID_ARGUMENT, error.state());
    }
  }
}
