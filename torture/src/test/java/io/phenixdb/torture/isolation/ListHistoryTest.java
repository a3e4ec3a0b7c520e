package io.phenixdb.torture.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.torture.isolation.ObservedTransaction.Append;
import io.phenixdb.torture.isolation.ObservedTransaction.Read;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListHistoryTest {
  @Test
  void aReadThatLacksAnAcknowledgedAppendIsFound() {
    assertEquals(
        List.of(new Append(1, 20)),
        ListHistory.missing(
            List.of(new Append(0, 10), new Append(1, 20)),
            List.of(new Read(0, List.of(10L, 20L)), new Read(1, List.of(19L)))));
  }
}
