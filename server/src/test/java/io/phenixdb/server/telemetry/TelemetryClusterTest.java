package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every node of a cluster that forwards writes takes telemetry. */
@Tag("long")
class TelemetryClusterTest {
  @TempDir private Path folder;

  @Test
  void followersCreateTablesAndStoreEachPointOnce() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(folder, List.of(), List.of("--forward-writes"));
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      String leader = cluster.leader().url();
      for (NodeProcess node : cluster.nodes()) {
        if (!node.url().equals(leader)) {
          URI write = URI.create(node.url().replace("jdbc:phenix", "http") + "/write");
          String lines = "m v=1 1\nm v=2,of%s=1 2\nm $bad=1 3".formatted(node.id());
          HttpResponse<String> answer =
              client.send(
                  HttpRequest.newBuilder(write)
                      .POST(HttpRequest.BodyPublishers.ofString(lines))
                      .build(),
                  HttpResponse.BodyHandlers.ofString());
          assertTrue(answer.body().contains("(2 stored, 1 refused): line 3"), answer.body());
        }
      }
      try (Connection connection = DriverManager.getConnection(leader);
          ResultSet rows = connection.createStatement().executeQuery("SELECT sum(v) FROM m")) {
        rows.next();
        assertEquals(3, rows.getInt(1));
      }
    }
  }
}
