package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

/** Messages of remote write that a running Prometheus does not send on demand. */
class RemoteWriteTest {
  private static final long STALE = 0x7ff0000000000002L;

  @AutoClose private final Receiver receiver = Receiver.start();

  private static ByteString field(int number, Field.Builder value) {
    return UnknownFieldSet.newBuilder().addField(number, value.build()).build().toByteString();
  }

  private static ByteString message(int number, ByteString... fields) {
    return field(
        number, Field.newBuilder().addLengthDelimited(ByteString.copyFrom(List.of(fields))));
  }

  private static ByteString text(int number, String text) {
    return message(number, ByteString.copyFromUtf8(text));
  }

  private static ByteString label(String name, String value) {
    return message(1, text(1, name), text(2, value));
  }

  private static ByteString sample(long bits, long millis) {
    return message(
        2,
        field(1, Field.newBuilder().addFixed64(bits)),
        field(2, Field.newBuilder().addVarint(millis)));
  }

  private static ByteString sample(double value, long millis) {
    return sample(Double.doubleToRawLongBits(value), millis);
  }

  private HttpResponse<String> send(ByteString... fields) throws Exception {
    return receiver.post(
        "/api/v1/write", Snappy.compress(ByteString.copyFrom(List.of(fields)).toByteArray()));
  }

  @Test
  void aStaleMarkerIsNullAndARetryAddsNothing() throws Exception {
    ByteString up = label("__name__", "up");
    ByteString job = label("job", "a\"b");
    ByteString samples =
        sample(1.0, 1000).concat(sample(Double.NaN, 2000)).concat(sample(STALE, 3000));
    assertEquals(204, send(message(1, up, job, label("zone", "z"), samples)).statusCode());
    assertEquals(
        204,
        send(message(1, label("zone", "z"), job, up, label("empty", ""), samples)).statusCode());
    assertEquals(
        "up, a\"b, 1, 1.0 | up, a\"b, 2, NaN | up, a\"b, 3, NULL",
        receiver.run(
            "SELECT metric, labels ->> 'job', extract(epoch FROM time)::int, value"
                + " FROM metric_samples JOIN metric_series USING (_series) ORDER BY time"));
  }

  @Test
  void badSeriesAndAttachmentsAreNamed() throws Exception {
    ByteString one = sample(1.0, 1);
    HttpResponse<String> answer =
        send(
            message(1, label("__name__", "good"), one, message(3)),
            message(1, label("job", "nameless"), one),
            message(1, label("__name__", "twice"), label("a", "1"), label("a", "2"), one),
            message(1, label("__name__", "native"), message(4)),
            message(1, label("__name__", "far"), one, sample(1.0, Long.MAX_VALUE)));
    assertEquals(400, answer.statusCode());
    for (String part :
        List.of(
            "series 2: the metric has no name",
            "series 3: the label \"a\" occurs twice (twice)",
            "series 5: the timestamp",
            "exemplars are not stored",
            "native histograms are not stored")) {
      assertTrue(answer.body().contains(part), answer.body());
    }
    assertEquals(
        "good",
        receiver.run("SELECT metric FROM metric_samples FULL JOIN metric_series USING (_series)"));
  }

  @Test
  void theSamplesOfARefusedSeriesAreNotStored() throws Exception {
    send(message(1, label("__name__", "a"), sample(1.0, 1)));
    receiver.run("ALTER TABLE metric_series ADD CHECK (metric <> 'b')");
    HttpResponse<String> answer =
        send(
            message(1, label("__name__", "b"), sample(2.0, 2)),
            message(1, label("__name__", "c"), sample(4.0, 2)));
    assertEquals(400, answer.statusCode());
    assertEquals("5.0", receiver.run("SELECT sum(value) FROM metric_samples"));
  }

  @Test
  void aTruncatedMessageStoresNothing() throws Exception {
    ByteString series = message(1, label("__name__", "a"), sample(1.0, 1));
    assertEquals(400, send(series, series.substring(0, series.size() - 1)).statusCode());
    assertEquals("NULL", receiver.run("SELECT to_regclass('metric_samples')"));
  }
}
