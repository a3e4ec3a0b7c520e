package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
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
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the requests of release 0cf23f79's thin driver to today's server. Each line of the
 * recording has a request and that release's response, in Base64. The program behind it used
 * parameters of eight types, batches, generated keys, fetches, savepoints, metadata and a failing
 * statement.
 */
class ReleasedDriverTest {
  private static final byte FAILED = 1;

  /** The status, then the length and the characters of the SQLSTATE. The message may change. */
  private static final int BYTES_OF_A_FAILURE = 1 + Integer.BYTES + 5;

  @Test
  void itsRequestsGetTheResponsesThatItsOwnServerGave(@TempDir Path folder) throws Exception {
    List<String> exchanges = recording();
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

  private static byte[] compared(byte[] response) {
    return response[0] == FAILED ? Arrays.copyOf(response, BYTES_OF_A_FAILURE) : response;
  }

  private static List<String> recording() throws IOException {
    try (InputStream in =
        new GZIPInputStream(
            ReleasedDriverTest.class.getResourceAsStream("/released/driver-0cf23f79.txt.gz"))) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
    }
  }
}
