package io.phenixdb.executor.database;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files with some bytes exchanged, removed or repeated are read, or refused in words. */
@Tag("long")
class DamagedFileTest {
  private static final int ROUNDS = 300;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      quoteCharacter = '^',
      value = {
        "csv!id,name,at\\n1,\"a \"\"b\"\"\",2024-01-31\\n2,x,05/03/2024\\n3,'1.234',\\n",
        "csv!# made; by hand\\nid;n;x\\n1;1.234,5;t\\n2;-7;f\\n",
        "json![{\"a\":1,\"b\":[1,2.5],\"c\":{\"d\":null}},{\"a\":\"x\",\"b\":[]}]",
        "word_vectors!2 2\\nking 0.5 1\\nnew york 1 2e3\\n",
        "fvecs!\\2\\0\\0\\0\\0\\0\\0\\1\\0\\0\\0\\2\\2\\0\\0\\0\\0\\0\\0\\1\\0\\0\\0\\2",
        "npy!\\x93NUMPY\\1\\0;\\0{'descr': '<f4', 'fortran_order': False, 'shape': (1, 2), }\\0\\0\\0\\1"
            + "\\0\\0\\0\\2",
        "graphml_edges!<graphml><key id='w' for='edge' attr.name='w' attr.type='int'/><graph>"
            + "<edge source='a' target='b'><data key='w'>1</data></edge></graph></graphml>",
      })
  void damageEndsInRowsOrInAnError(String format, String sample) throws IOException {
    long seed = 20_269;
    Random random = new Random(seed);
    byte[] bytes = unescaped(sample).getBytes(StandardCharsets.ISO_8859_1);
    Path file = folder.resolve("damaged");
    String sql = "SELECT * FROM read_" + format + "('" + file + "')";
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      Files.write(file, bytes);
      for (int round = 0; round < ROUNDS; round++) {
        try {
          Sessions.rows(session, sql);
        } catch (DatabaseException e) {
          String place = "seed " + seed + ", round " + round + ": " + e.getMessage();
          assertNotEquals(SqlState.INTERNAL_ERROR, e.state(), place);
        }
        Files.write(file, damaged(bytes, random));
      }
    }
  }

  private static String unescaped(String sample) {
    return sample.replace("\\x93", "\u0093").translateEscapes();
  }

  private static byte[] damaged(byte[] bytes, Random random) {
    byte[] damaged = bytes.clone();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      int at = random.nextInt(damaged.length);
      switch (random.nextInt(3)) {
        case 0 -> damaged[at] = (byte) random.nextInt(256);
        case 1 -> damaged[at] = bytes[random.nextInt(bytes.length)];
        default -> damaged = java.util.Arrays.copyOf(damaged, Math.max(1, at));
      }
    }
    return damaged;
  }
}
