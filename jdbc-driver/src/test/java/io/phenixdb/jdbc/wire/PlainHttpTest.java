package io.phenixdb.jdbc.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PlainHttpTest {
  private static String request(String message, int clientPort) {
    byte[] head = PlainHttp.requestHead("/frames", "[::1]:80", message.length(), "p-1", clientPort);
    return new String(head, ISO_8859_1) + message;
  }

  private static PlainHttp.@Nullable Request read(String request) {
    byte[] padded = ("x" + request + "x").getBytes(ISO_8859_1);
    return PlainHttp.readRequest(padded, 1, padded.length - 1);
  }

  @Test
  void aRequestIsReadOnlyWhenExactlyItsBytesHaveCome() {
    Random random = new Random(7);
    for (int i = 0; i < 50; i++) {
      byte[] message = new byte[random.nextInt(120)];
      random.nextBytes(message);
      String request = request(new String(message, ISO_8859_1), 0);
      PlainHttp.Request read = Objects.requireNonNull(read(request));
      assertEquals("p-1", read.caller());
      assertArrayEquals(message, read.message());
      for (int length = 0; length < request.length(); length++) {
        assertNull(read(request.substring(0, length)), "seed 7, request " + i);
      }
      assertNull(read(request + "P"));
    }
  }

  @Test
  void otherHeadersAndLengthsAreLeftToTheGeneralParser() {
    String request = request("abc", 0);
    for (int at = request.indexOf("\r\n");
        at < request.length() - 5;
        at = request.indexOf("\r\n", at + 1)) {
      for (String header : List.of("\r\nOrigin: http://a", "\nTransfer-Encoding:chunked", " x")) {
        assertNull(read(request.substring(0, at) + header + request.substring(at)), header + at);
      }
    }
    for (String length : List.of("", "-3", "+3", "3,3", "4294967299", "0x3")) {
      assertNull(read(request.replace("Length: 3", "Length: " + length)), length);
    }
    assertNull(read(request("abc", 4711)));
    assertNull(read(request.replace("/frames", "/")));
  }

  @Test
  void theHeadOfAResponseIsReadOnlyWhenItIsCompleteAndUsual() {
    byte[] head = PlainHttp.responseHead(70_000, "id");
    assertEquals(
        new PlainHttp.ResponseHead(head.length, 70_000),
        PlainHttp.readResponseHead(head, 0, head.length));
    for (int length = 0; length < head.length; length++) {
      assertNull(PlainHttp.readResponseHead(head, 0, length));
    }
    String text = new String(head, ISO_8859_1);
    for (String other :
        List.of(
            text.replace("200", "503"), text.replace("id\r\n", "id\r\nConnection: close\r\n"))) {
      assertNull(PlainHttp.readResponseHead(other.getBytes(ISO_8859_1), 0, other.length()));
    }
  }
}
