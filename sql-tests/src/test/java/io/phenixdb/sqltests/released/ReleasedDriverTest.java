package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.connection.avatica.ConnectionLimits;
import io.phenixdb.executor.connection.avatica.FrameService;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.WireInput;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends the requests of release 0.5.0's thin driver to today's server. Each line of a recording has
 * a request and that release's response, in Base64. The program behind it used parameters and
 * results of sixteen types, batches, generated keys, fetches, savepoints and a failing statement.
 */
class ReleasedDriverTest {
  private static final byte FAILED = 1;

  /** The status, then the length and the characters of the SQLSTATE. The message may change. */
  private static final int BYTES_OF_A_FAILURE = 1 + Integer.BYTES + 5;

  @ParameterizedTest
  @ValueSource(strings = {"plain", "postgresql"})
  void itsRequestsGetTheResponsesThatItsOwnServerGave(String mode, @TempDir Path folder)
      throws Exception {
    List<String> exchanges = recording(mode);
    assertFalse(exchanges.isEmpty());
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("shop")));
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      URI frames = URI.create(server.jdbcUrl().replace("jdbc:phenix:", "http:") + "/frames");
      for (int i = 0; i < exchanges.size(); i++) {
        String[] exchange = exchanges.get(i).split(" ");
        HttpRequest request =
            HttpRequest.newBuilder(frames)
                .header("Content-Type", "application/octet-stream")
                .header("X-Phenix-Caller", "released-driver-1")
                .POST(
                    HttpRequest.BodyPublishers.ofByteArray(Base64.getDecoder().decode(exchange[0])))
                .build();
        HttpResponse<byte[]> response =
            client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        assertEquals(200, response.statusCode(), "request " + (i + 1));
        assertArrayEquals(
            compared(Base64.getDecoder().decode(exchange[1])),
            compared(response.body()),
            "request " + (i + 1));
      }
    }
  }

  /** Earlier drivers end their first request after the properties, or after the kinds of values. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anEarlierDriverIsToldToUpgrade(int missingBytes) throws Exception {
    byte[] open = Base64.getDecoder().decode(recording("plain").getFirst().split(" ", -1)[0]);
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      PhenixMeta meta = new PhenixMeta(database, LoginRule.SERVER, ConnectionLimits.NONE);
      byte[] answer =
          new FrameService(meta).answer(Arrays.copyOf(open, open.length - missingBytes));
      SQLException refusal =
          assertThrows(SQLException.class, () -> FrameProtocol.check(new WireInput(answer)));
      assertEquals("08004", refusal.getSQLState());
      assertTrue(refusal.getMessage().contains("replace it"), refusal.getMessage());
      assertEquals(0, meta.connectionCount());
    }
  }

  private static byte[] compared(byte[] response) {
    return response[0] == FAILED ? Arrays.copyOf(response, BYTES_OF_A_FAILURE) : response;
  }

  private static List<String> recording(String mode) throws IOException {
    try (InputStream in =
        new GZIPInputStream(
            ReleasedDriverTest.class.getResourceAsStream(
                "/released/driver-a6149935-" + mode + ".txt.gz"))) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
    }
  }
}
