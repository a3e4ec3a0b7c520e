package io.phenixdb.tools.worker;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A message from a test JVM to the runner. It travels as one marked line among the tests' output.
 *
 * @param test the name of the test, or empty for the whole class
 */
public record Event(Kind kind, String test, String detail) {
  private static final String MARK = "\u0001phenix-test ";

  /** What has happened. */
  public enum Kind {
    /** The detail is the elapsed time. */
    PASSED,
    /** The detail is the reason. */
    SKIPPED,
    /** The detail is the stack trace. */
    FAILED,
    /** The class has ended. The detail is its CPU time in milliseconds. */
    DONE
  }

  String encode() {
    return MARK
        + kind
        + " "
        + URLEncoder.encode(test, StandardCharsets.UTF_8)
        + " "
        + URLEncoder.encode(detail, StandardCharsets.UTF_8);
  }

  /** The event at the end of a line of output, if there is one. */
  public static Optional<Event> decode(String line) {
    int start = line.indexOf(MARK);
    if (start < 0) {
      return Optional.empty();
    }
    String[] fields = line.substring(start + MARK.length()).split(" ", -1);
    return Optional.of(
        new Event(
            Kind.valueOf(fields[0]),
            URLDecoder.decode(fields[1], StandardCharsets.UTF_8),
            URLDecoder.decode(fields[2], StandardCharsets.UTF_8)));
  }
}
