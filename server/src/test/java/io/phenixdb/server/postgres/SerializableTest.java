package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.server.postgres.Clients.Client;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which serializable transactions fail, and when. */
@Timeout(120)
class SerializableTest {
  private final Clients clients = new Clients();
  private final Client a = clients.connect();
  private final Client b = clients.connect();
  private final Client c = clients.connect();

  @BeforeEach
  void fill() {
    c.run(
        "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)");
  }

  @AfterEach
  void close() {
    clients.close();
  }

  private static final String BEGIN = "BEGIN ISOLATION LEVEL SERIALIZABLE; ";
  private static final String FAILURE = "error 40001";

  private static String read(int id) {
    return "SELECT n FROM t WHERE id = " + id + "; ";
  }

  private static String write(int id) {
    return "UPDATE t SET n = n + 1 WHERE id = " + id + "; ";
  }

  /** Leaves {@code a} open, and before {@code b} in every serial order. */
  private void changeWhatWasRead() {
    a.run(BEGIN + read(1));
    b.run(BEGIN + write(1) + "COMMIT");
  }

  @Test
  void oneAntidependencyIsHarmless() {
    changeWhatWasRead();
    a.run(write(2) + "COMMIT");
    assertEquals("1;1", c.ask(read(1) + read(2)));
  }

  @Test
  void writeSkewFailsAtTheStatementThatCompletesIt() {
    a.run(BEGIN + read(1));
    b.run(BEGIN + read(2) + write(1) + "COMMIT");
    assertEquals(FAILURE, a.ask(write(2)));
  }

  @Test
  void aChangeAtAnotherLevelFailsTheWriter() {
    a.run(BEGIN + read(1) + write(2));
    b.run(write(1));
    assertEquals(FAILURE, a.ask("COMMIT"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"COMMIT", "ROLLBACK", ""})
  void aReaderThatContradictsTheOrderFailsTheWriter(String end) {
    changeWhatWasRead();
    assertEquals("1;0", c.ask(BEGIN + read(1) + read(2) + end));
    assertEquals(FAILURE, a.ask(write(2) + "COMMIT"));
    c.run("COMMIT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ROLLBACK TO s; "})
  void aWriterThatContradictsTheOrderLaterFails(String undo) {
    changeWhatWasRead();
    c.run(BEGIN + read(1) + "SAVEPOINT s; " + write(3));
    a.run(write(2) + "COMMIT");
    assertEquals(FAILURE, c.ask(undo + read(2) + "COMMIT"));
  }
}
