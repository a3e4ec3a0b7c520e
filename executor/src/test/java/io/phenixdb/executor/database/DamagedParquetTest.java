package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as other programs write them, with bytes that went wrong: COPY ends, and the JVM lives. */
@Tag("long")
class DamagedParquetTest {
  private static final int ROWS = 40;

  /** Where the size of the first page stands, behind the mark of the format. */
  private static final int COMPRESSED_SIZE = 10;

  private static final int UNCOMPRESSED_SIZE = 7;

  /** Where the footer names the compression of the last column, and the code of Brotli. */
  private static final int CODEC = 661;

  private static final int BROTLI = 8;

  @TempDir private Path folder;
  private Database database;
  private Session session;
  private byte[] whole;

  @BeforeEach
  void open() throws IOException {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(session, "CREATE TABLE t (id BIGINT, name VARCHAR)");
    try (InputStream in = DamagedParquetTest.class.getResourceAsStream("snappy.parquet")) {
      whole = Objects.requireNonNull(in).readAllBytes();
    }
  }

  @AfterEach
  void close() {
    database.close();
  }

  private long copy(byte[] content) throws IOException {
    Path file = Files.write(folder.resolve("a.parquet"), content);
    return run(session, "COPY t FROM '" + file + "'");
  }

  private byte[] with(int at, int value) {
    byte[] changed = whole.clone();
    changed[at] = (byte) value;
    return changed;
  }

  @Test
  void aPageThatLeavesItsColumnIsRefused() {
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> copy(with(COMPRESSED_SIZE + 1, 0x7F)));
  }

  @Test
  void aPageThatBecomesLongerThanItSaysIsRefused() {
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> copy(with(UNCOMPRESSED_SIZE + 1, 0x01)));
  }

  @Test
  void aChunkOfAnotherColumnIsRefused() {
    int path = new String(whole, StandardCharsets.ISO_8859_1).lastIndexOf("name", CODEC);
    assertState(SqlState.BAD_COPY_FILE_FORMAT, () -> copy(with(path, 'g')));
  }

  @Test
  void aFooterThatNamesBrotliIsRefused() {
    assertState(SqlState.FEATURE_NOT_SUPPORTED, () -> copy(with(CODEC, BROTLI)));
  }

  @Test
  void anyDamageEndsInRowsOrInAnError() throws IOException {
    damageAtRandom(Long.getLong("phenix.test.seed", System.nanoTime()));
  }

  @Test
  void damageThatChangesTheTypeOfAColumnEndsInRowsOrInAnError() throws IOException {
    damageAtRandom(11_095_000_565_271L);
  }

  private void damageAtRandom(long seed) throws IOException {
    Random random = new Random(seed);
    for (int i = 0; i < 500 * Integer.getInteger("phenix.test.scale", 1); i++) {
      byte[] damaged = with(random.nextInt(whole.length), random.nextInt());
      String at = "seed " + seed + ", case " + i;
      try {
        assertEquals(ROWS, copy(damaged), at);
        run(session, "TRUNCATE TABLE t");
      } catch (DatabaseException e) {
        assertTrue(
            e.state().code().startsWith("22")
                || e.state() == SqlState.OUT_OF_MEMORY
                || String.valueOf(e.getMessage()).contains("is compressed with Brotli"),
            at + ": " + e);
        assertEquals(0L, value(session, "SELECT COUNT(*) FROM t"), at);
      }
    }
  }

  @Test
  void anInterruptedCopyIsNoSuccess() throws IOException {
    assertEquals(ROWS, copy(whole));
    Thread.currentThread().interrupt();
    try {
      assertState(SqlState.QUERY_CANCELED, () -> copy(whole));
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals((long) ROWS, value(session, "SELECT COUNT(*) FROM t"));
  }
}
