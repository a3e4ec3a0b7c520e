package io.phenixdb.executor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.error.SqlState;
import org.junit.jupiter.api.Test;

class FailuresTest {
  @Test
  void aWrappedOutOfMemoryErrorIsNoInternalError() {
    assertEquals(
        SqlState.OUT_OF_MEMORY,
        Failures.translate(new BootstrapMethodError(new OutOfMemoryError())).state());
    assertEquals(
        SqlState.INTERNAL_ERROR,
        Failures.translate(new BootstrapMethodError(new IllegalStateException())).state());
  }
}
