package io.phenixdb.server.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RehearsalTest {
  /** One that ends early breaks nothing that another test would see: each start takes longer. */
  @Test
  void allOfItsStatementsRun() {
    assertEquals(0, Rehearsal.run());
  }
}
