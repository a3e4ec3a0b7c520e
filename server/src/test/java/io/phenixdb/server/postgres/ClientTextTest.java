package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What psql sends for a dump: CSV rows with their end marker, and texts in another encoding. */
class ClientTextTest {
  private RunningServer server;
  private WireClient client;

  @BeforeEach
  void start() throws IOException {
    server = RunningServer.start();
    server.run("CREATE TABLE word (name TEXT)");
    client = new WireClient(server.port());
    client.begin("user", "tester", "database", "memory");
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  private static byte[] latin(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private String copy(String options, String data) throws IOException {
    client.send('Q', new WireClient.Body().string("COPY word FROM STDIN " + options)).next();
    client.send('d', new WireClient.Body().raw(latin(data))).send('c', new WireClient.Body());
    return client.untilReady().getFirst().strings().getFirst();
  }

  @Test
  void aLineOfABackslashAndAPointEndsCsvRows() throws IOException {
    assertEquals("COPY 3", copy("CSV", "name\n\"\\.\"\n\"a\n\\.\nb\"\n\\.\n"));
    String many = "a word\n".repeat(100_000);
    assertEquals("COPY 100000", copy("CSV", many + "\\.\n"));
    // PostgreSQL 17 drops the rows after that line, and 18 loads it as a value.
    assertEquals("SERROR", copy("CSV", "name\n\\.\nlate\n"));
  }

  @Test
  void textsComeAndGoInTheClientEncoding() throws IOException {
    List<WireClient.Message> set = client.query("SET client_encoding = 'LATIN1'");
    assertEquals(List.of("client_encoding", "LATIN1"), set.get(1).strings());
    client
        .send('Q', new WireClient.Body().raw(latin("INSERT INTO word VALUES ('Zoë')\0")))
        .untilReady();
    assertEquals("COPY 1", copy("", "Zoë\n"));
    List<WireClient.Message> rows =
        client.query("SELECT name FROM word WHERE name = 'Zo' || CHR(235)");
    assertEquals("TDDCZ", WireClient.types(rows));
    assertArrayEquals(latin("\0\1\0\0\0\3Zoë"), rows.get(2).body());
    assertEquals("22P05", WireClient.state(client.query("SELECT CHR(8364)")));
    client.query("RESET client_encoding");
    assertEquals("TDCZ", WireClient.types(client.query("SELECT '€'")));
  }
}
