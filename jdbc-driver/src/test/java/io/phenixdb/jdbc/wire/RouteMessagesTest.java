package io.phenixdb.jdbc.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The messages of routing survive a round trip, and damaged ones raise 08P01. */
class RouteMessagesTest {
  private static final long SEED = 5;
  private static final SessionImage SESSION =
      new SessionImage(
          "reader", Map.of("app.tenant", "é"), Map.of("timezone", "Z"), List.of(7L, -1L));
  private static final RouteRequest REQUEST =
      new RouteRequest(RouteRequest.Purpose.BY_KEY, 99, 3, 4, 2, SESSION);
  private static final RoutingKey KEY =
      new RoutingKey(List.of(new RoutingKey.Part(RoutingKey.Kind.NUMBER, 0, 2, new byte[0])), true);
  private static final RouteReport REPORT =
      new RouteReport(
          "n1",
          Map.of("n1", "a:1"),
          100,
          4,
          SESSION,
          true,
          50,
          KEY,
          Map.of(0L, 1),
          List.of(new RouteReport.Shard(1, null, List.of("n1", "n2"))));

  private static byte[] bytes(RouteRequest request, RouteReport report) {
    WireOutput output = new WireOutput(0);
    request.write(output);
    report.write(output);
    return output.toByteArray();
  }

  @Test
  void messagesAreReadAsTheyWereWritten() throws SQLException {
    byte[] message = bytes(REQUEST, REPORT);
    WireInput input = new WireInput(message);
    assertEquals(REQUEST, RouteRequest.read(input));
    assertArrayEquals(message, bytes(REQUEST, RouteReport.read(input)));
    assertEquals(0, input.remaining());
  }

  @Test
  void damagedMessagesAreReadOrRefused() {
    SplittableRandom random = new SplittableRandom(SEED);
    for (int round = 0; round < 5_000; round++) {
      byte[] message = bytes(REQUEST, REPORT);
      message[random.nextInt(message.length)] = (byte) random.nextInt();
      WireInput input =
          new WireInput(
              Arrays.copyOf(
                  message, round % 4 == 0 ? random.nextInt(message.length) : message.length));
      try {
        RouteRequest.read(input);
        RoutingKey key = RouteReport.read(input).key();
        assertTrue(key == null || key.position(List.of(1)) < 1L << 32);
      } catch (SQLException e) {
        assertEquals("08P01", e.getSQLState(), "seed " + SEED + ", round " + round);
      }
    }
  }

  @Test
  void valuesThatTheServerConvertsHaveNoPosition() {
    for (Object value :
        List.of("1", 1.5, new BigDecimal("0.001"), new BigDecimal("1e99999"), Long.MAX_VALUE)) {
      assertEquals(RoutingKey.UNKNOWN, KEY.position(List.of(value)));
    }
    assertEquals(KEY.position(List.of(3)), KEY.position(List.of(new BigDecimal("3.0"))));
  }
}
