package io.phenixdb.executor.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.memory.MemoryUse;
import org.junit.jupiter.api.Test;

/** The statements of several databases share the pool with each other and with new rows. */
class MemoryBudgetTest {
  private static final long MIB = 1 << 20;
  private final MemoryPool pool = new MemoryPool(1_024 * MIB, 1_024 * MIB, _ -> 0);

  private StatementMemory statementOfNewDatabase() {
    return new MemoryBudget(512 * MIB, pool).forStatement(Cancellation.withoutDeadline());
  }

  @Test
  void aStatementSpillsAndThenFailsWhileAnotherDatabaseHoldsTheHeap() {
    try (StatementMemory second = statementOfNewDatabase()) {
      try (StatementMemory first = statementOfNewDatabase()) {
        first.reserve(500 * MIB);
        assertFalse(second.tryReserve(300 * MIB));
        second.reserve(300 * MIB);
        assertEquals(
            SqlState.OUT_OF_MEMORY,
            assertThrows(DatabaseException.class, () -> second.reserve(100 * MIB)).state());
      }
      assertTrue(second.tryReserve(100 * MIB));
    }
    assertEquals(0, pool.usedBytes(MemoryUse.STATEMENTS));
  }

  @Test
  void anAdmittedStatementGetsItsGuaranteeWhileTheHostHoldsNearlyAllOfTheHeap() {
    MemoryPool crowded = new MemoryPool(256 * MIB, 256 * MIB, _ -> 210 * MIB);
    crowded.evict();
    try (StatementMemory statement =
        new MemoryBudget(128 * MIB, crowded).forStatement(Cancellation.withoutDeadline())) {
      statement.noteBuffer();
      statement.noteLargeInput();
      assertTrue(statement.tryReserve(statement.guaranteedBytes()));
      assertFalse(statement.tryReserve(MIB));
    }
  }

  @Test
  void smallStatementsRunInAFullPool() {
    try (MemoryPool.Account rows = pool.open(MemoryUse.NEW_ROWS);
        StatementMemory statement = statementOfNewDatabase()) {
      rows.set(900 * MIB);
      assertTrue(statement.tryReserve(MIB));
      assertFalse(statement.tryReserve(128 * MIB));
    }
  }
}
