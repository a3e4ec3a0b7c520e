package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A schema change that waits neither blocks nor fails the application. */
@Tag("long")
@Timeout(120)
class WaitingSchemaChangeTest {
  private final Clients clients = new Clients();
  private final Clients.Client writer = clients.connect();
  private final Clients.Client migration = clients.connect();

  @BeforeEach
  void define() {
    writer.run(
        "CREATE TABLE parent (id int PRIMARY KEY, n int); CREATE TABLE child (p int); INSERT INTO parent VALUES (1, 0)");
  }

  @AfterEach
  void close() {
    clients.close();
  }

  @Test
  void aNewForeignKeyRetreatsFromAWriterOfBothTables() {
    writer.run("BEGIN; INSERT INTO child VALUES (1)");
    CompletableFuture<String> change =
        migration.waits("BEGIN; ALTER TABLE child ADD FOREIGN KEY (p) REFERENCES parent; COMMIT");
    writer.run("UPDATE parent SET n = 1; COMMIT");
    assertEquals("", change.join());
    assertEquals("error 23503", writer.ask("INSERT INTO child VALUES (2)"));
  }

  @Test
  void writersContinueWhileAChangeWaitsForAnIndex() {
    Clients.Client indexer = clients.connect();
    indexer.run("BEGIN; CREATE INDEX ON child (p)");
    CompletableFuture<String> change = migration.waits("ALTER TABLE child ADD x int");
    writer.run("SET lock_timeout = 1; INSERT INTO child VALUES (1)");
    indexer.run("COMMIT");
    assertEquals("", change.join());
  }

  @Test
  void rowsFromALongWaitAreProcessedWithoutTheLock() {
    Clients.Client gate = clients.connect();
    gate.run(
        "CREATE FUNCTION held(p int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS $$BEGIN IF p = 7 THEN PERFORM pg_advisory_lock(1); END IF; RETURN p; END$$; SELECT pg_advisory_lock(1)");
    writer.run("BEGIN; INSERT INTO child SELECT i FROM generate_series(1, 20000) g(i)");
    CompletableFuture<String> change = migration.waits("ALTER TABLE child ADD CHECK (held(p) > 0)");
    writer.run("COMMIT");
    while (gate.ask("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted")
        .equals("0")) {
      assertFalse(change.isDone(), change::join);
    }
    writer.run("SET lock_timeout = 1; INSERT INTO child VALUES (1)");
    gate.run("SELECT pg_advisory_unlock(1)");
    assertEquals("", change.join());
  }

  @Test
  void aConversionSeesTheCorrectionThatItWaitedFor() {
    writer.run("INSERT INTO child VALUES (99999)");
    writer.run("BEGIN; UPDATE child SET p = 1");
    CompletableFuture<String> change = migration.waits("ALTER TABLE child ALTER p TYPE smallint");
    writer.run("COMMIT");
    assertEquals("", change.join());
    assertEquals("1", writer.ask("SELECT p FROM child"));
  }
}
