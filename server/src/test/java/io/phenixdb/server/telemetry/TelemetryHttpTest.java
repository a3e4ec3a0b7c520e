package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import io.phenixdb.server.http.ServerLimits;
import io.phenixdb.server.http.ServerOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

/** Encodings, limits and statuses. */
class TelemetryHttpTest {
  private static final int LIMIT_BYTES = 1 << 20;
  private static final String ENCODING = "Content-Encoding";
  private static final byte[] LINE = "m v=1 1".getBytes(StandardCharsets.UTF_8);

  @AutoClose
  private final Receiver receiver =
      Receiver.start(ServerOptions.onLoopback(0).withMaxRequestBytes(LIMIT_BYTES));

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    }
    return packed.toByteArray();
  }

  private static byte[] padded(int lengthBytes) {
    byte[] body = Arrays.copyOf(LINE, lengthBytes);
    Arrays.fill(body, LINE.length, lengthBytes, (byte) ' ');
    return body;
  }

  private int chunked(byte[] body, String encoding) throws Exception {
    return receiver
        .send(
            receiver
                .request("/write", ENCODING, encoding)
                .POST(
                    HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body))))
        .statusCode();
  }

  @Test
  void theLimitAppliesToTheDecompressedBodyAlsoWithoutALength() throws Exception {
    byte[] tooLong = padded(LIMIT_BYTES + 1);
    assertEquals(413, chunked(gzip(tooLong), "gzip"));
    assertEquals(413, chunked(Snappy.compress(tooLong), "snappy"));
    assertEquals(413, chunked(tooLong, "identity"));
    assertEquals("NULL", receiver.run("SELECT to_regclass('m')"));
    byte[] longest = padded(LIMIT_BYTES);
    assertEquals(204, chunked(gzip(longest), "gzip"));
    assertEquals(204, chunked(Snappy.compress(longest), "snappy"));
    assertEquals(204, chunked(longest, "identity"));
    assertEquals("1", receiver.run("SELECT count(*) FROM m"));
  }

  @Test
  void aDamagedBodyStoresNothing() throws Exception {
    byte[] packed = gzip(LINE);
    assertEquals(400, chunked(Arrays.copyOf(packed, packed.length - 4), "gzip"));
    assertEquals(400, chunked(LINE, "snappy"));
    assertEquals(415, chunked(LINE, "br"));
    assertEquals("NULL", receiver.run("SELECT to_regclass('m')"));
  }

  @Test
  void theBucketNamesADatabaseAndABodyMayBeLabelledAsAForm() throws Exception {
    assertEquals(404, receiver.post("/api/v2/write?bucket=absent", LINE).statusCode());
    assertEquals(400, receiver.post("/write?db=memory&rp=week", LINE).statusCode());
    HttpResponse<String> answer =
        receiver.post(
            "/write?db=memory", LINE, "Content-Type", "application/x-www-form-urlencoded");
    assertEquals(204, answer.statusCode(), answer.body());
    assertEquals("1", receiver.run("SELECT count(*) FROM m"));
  }

  @Test
  void whatIsNotSupportedIsRefusedWithItsReason() throws Exception {
    assertTrue(receiver.post("/query", LINE).body().contains("InfluxQL is not supported"));
    assertEquals(404, receiver.post("/v1/traces", LINE).statusCode());
    assertEquals(
        415, receiver.post("/v1/metrics", LINE, "Content-Type", "application/json").statusCode());
    String second = "application/x-protobuf;proto=io.prometheus.write.v2.Request";
    assertEquals(415, receiver.post("/api/v1/write", LINE, "Content-Type", second).statusCode());
  }

  @Test
  void theDefaultSchemaIsFoundUnderBothOfItsNames() throws Exception {
    receiver.store("m v=1 1", "Phenix-Settings", "catalog_names=postgresql&search_path=public");
    receiver.store("m v=2 2");
    assertEquals("2", receiver.run("SELECT count(*) FROM m"));
  }

  @Test
  void aLockedTableAsksForARetry() throws Exception {
    receiver.store("m v=1 1");
    try (Session holder = receiver.database().connect("")) {
      holder.setAutoCommit(false);
      holder.prepare("LOCK TABLE m IN EXCLUSIVE MODE").execute(List.of(), 0, 0).close();
      HttpResponse<String> answer =
          receiver.write("other v=1 1\nm v=2 2", "Phenix-Settings", "lock_timeout=1");
      assertEquals(503, answer.statusCode(), answer.body());
      assertEquals("1", answer.headers().firstValue("Retry-After").orElseThrow());
    }
    assertEquals("0", receiver.run("SELECT count(*) FROM other"));
  }

  @Test
  void theRateLimitGivesEachSenderAStatusThatItRetries() throws Exception {
    ServerLimits oneASecond = new ServerLimits(10, 10, 10, 1, 0);
    try (Receiver limited = Receiver.start(ServerOptions.onLoopback(0).withLimits(oneASecond))) {
      assertEquals(429, firstRefusal(limited, "/write", new byte[0]));
      assertEquals(503, firstRefusal(limited, "/api/v1/write", Snappy.compress(new byte[0])));
    }
  }

  private static int firstRefusal(Receiver limited, String path, byte[] body) throws Exception {
    int status;
    do {
      status = limited.post(path, body).statusCode();
    } while (status == 204);
    return status;
  }

  @Test
  void pointsAreCounted() throws Exception {
    receiver.store("m v=1 1");
    receiver.write("m v=1 1\nm v=2 2\nm");
    String metrics = receiver.send(receiver.request("/metrics")).body();
    for (String sample :
        List.of(
            "written\",protocol=\"influx\"} 2.0",
            "unchanged\",protocol=\"influx\"} 1.0",
            "refused\",protocol=\"influx\"} 1.0")) {
      assertTrue(metrics.contains("phenix_telemetry_points_total{outcome=\"" + sample), sample);
    }
  }
}
