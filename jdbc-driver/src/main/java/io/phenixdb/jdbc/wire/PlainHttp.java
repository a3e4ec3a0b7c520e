package io.phenixdb.jdbc.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The usual HTTP/1.1 request and response around a frame, with fixed headers in a fixed order.
 *
 * <p>Both sides recognize these two forms by comparing bytes, because a general HTTP parser takes
 * longer than a lookup by key. Everything else is left to a general parser.
 */
public final class PlainHttp {
  /** The header that names the process and the thread that send a request. */
  public static final String CALLER = "X-Phenix-Caller";

  private static final String HOST = " HTTP/1.1\r\nHost: ";
  private static final String CONTENT =
      "\r\nContent-Type: application/octet-stream\r\nContent-Length: ";
  private static final String OK = "HTTP/1.1 200 OK" + CONTENT;
  private static final String CALLER_LINE = "\r\n" + CALLER + ": ";
  private static final String ID_LINE = "\r\nX-Request-Id: ";
  private static final String END = "\r\n\r\n";

  private static final byte[] REQUEST_BYTES = bytes("POST " + FrameProtocol.PATH + HOST);
  private static final byte[] CONTENT_BYTES = bytes(CONTENT);
  private static final byte[] OK_BYTES = bytes(OK);
  private static final byte[] CALLER_BYTES = bytes(CALLER_LINE);
  private static final byte[] ID_BYTES = bytes(ID_LINE);
  private static final byte[] END_BYTES = bytes(END);

  /** Longer numbers could overflow an int. */
  private static final int MAX_DIGITS = 9;

  private PlainHttp() {}

  /** A frame and the value of {@link #CALLER}. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Request(String caller, byte[] message) {}

  /** The lengths of the two parts of a response. */
  public record ResponseHead(int headBytes, int contentBytes) {}

  /**
   * The head of a request.
   *
   * @param clientPort the value of {@link FrameProtocol#CLIENT_PORT}, or 0 to leave it out
   */
  public static byte[] requestHead(
      String path, String host, int contentBytes, String caller, int clientPort) {
    String port = clientPort == 0 ? "" : "\r\n" + FrameProtocol.CLIENT_PORT + ": " + clientPort;
    return bytes(
        "POST " + path + HOST + host + CONTENT + contentBytes + CALLER_LINE + caller + port + END);
  }

  /** The head of a response with the status 200. */
  public static byte[] responseHead(int contentBytes, String requestId) {
    return bytes(OK + contentBytes + ID_LINE + requestId + END);
  }

  /** The request that some bytes hold, or null unless they are exactly one of the usual form. */
  public static @Nullable Request readRequest(byte[] bytes, int from, int to) {
    Scanner in = new Scanner(bytes, from, to);
    if (!in.skip(REQUEST_BYTES) || !in.skipWord() || !in.skip(CONTENT_BYTES)) {
      return null;
    }
    int length = in.number();
    if (length < 0 || !in.skip(CALLER_BYTES)) {
      return null;
    }
    int callerFrom = in.position;
    if (!in.skipWord()) {
      return null;
    }
    String caller = new String(bytes, callerFrom, in.position - callerFrom, ISO_8859_1);
    return in.skip(END_BYTES) && to - in.position == length
        ? new Request(caller, Arrays.copyOfRange(bytes, in.position, to))
        : null;
  }

  /** The head that some bytes begin with, or null unless it is complete and of the usual form. */
  public static @Nullable ResponseHead readResponseHead(byte[] bytes, int from, int to) {
    Scanner in = new Scanner(bytes, from, to);
    int length = in.skip(OK_BYTES) ? in.number() : -1;
    return length >= 0 && in.skip(ID_BYTES) && in.skipWord() && in.skip(END_BYTES)
        ? new ResponseHead(in.position - from, length)
        : null;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  private static final class Scanner {
    private final byte[] bytes;
    private final int limit;
    private int position;

    Scanner(byte[] bytes, int from, int to) {
      this.bytes = bytes;
      this.position = from;
      this.limit = to;
    }

    boolean skip(byte[] expected) {
      int end = position + expected.length;
      if (end > limit || !Arrays.equals(bytes, position, end, expected, 0, expected.length)) {
        return false;
      }
      position = end;
      return true;
    }

    /** Skips visible ASCII characters; false when there is none. */
    boolean skipWord() {
      int start = position;
      while (position < limit && bytes[position] > ' ' && bytes[position] <= '~') {
        position++;
      }
      return position > start;
    }

    /** Reads up to {@link #MAX_DIGITS} digits; -1 when there is none. */
    int number() {
      int start = position;
      int end = Math.min(limit, start + MAX_DIGITS);
      int value = 0;
      while (position < end && bytes[position] >= '0' && bytes[position] <= '9') {
        value = value * 10 + bytes[position++] - '0';
      }
      return position > start ? value : -1;
    }
  }
}
