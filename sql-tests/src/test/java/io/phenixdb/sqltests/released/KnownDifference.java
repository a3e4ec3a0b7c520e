package io.phenixdb.sqltests.released;

import io.phenixdb.tests.script.EarlierScript.Change;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A block of a released script that has another outcome today, as {@value #FILE} lists it.
 *
 * @param line where the block begins in the release's script
 * @param reason words of its entry in the release notes, or "after N" with the line of a block
 *     whose change causes this one; empty for a block that is now accepted
 */
record KnownDifference(
    String release, String script, int line, Port port, Change change, String reason) {
  static final String FILE = "released/script-differences.txt";

  /** The ports of a server. */
  enum Port {
    PHENIX,
    POSTGRES
  }

  /** All of them, in the order of their blocks. */
  static List<KnownDifference> all() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(KnownDifference.class.getResourceAsStream("/" + FILE))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .flatMap(KnownDifference::parse)
          .sorted(Comparator.comparingInt(KnownDifference::line))
          .toList();
    }
  }

  private static Stream<KnownDifference> parse(String text) {
    String[] parts = text.split(" +", 5);
    String[] place = parts[1].split(":", 2);
    Stream<Port> ports =
        parts[2].equals("both")
            ? Stream.of(Port.values())
            : Stream.of(Port.valueOf(parts[2].toUpperCase(Locale.ROOT)));
    return ports.map(port ->
        new KnownDifference(
            parts[0],
            place[0] + ".sqltest",
            Integer.parseInt(place[1]),
            port,
            Change.valueOf(parts[3].toUpperCase(Locale.ROOT)),
            parts.length > 4 ? parts[4] : ""));
  }

  boolean isOf(String otherRelease, String otherScript, Port otherPort) {
    return release.equals(otherRelease) && script.equals(otherScript) && port == otherPort;
  }

  /** Whether the release gave the same on a port for which its script had no expectations. */
  boolean isAsReleased() {
    return release.equals("7e9813f1") && port == Port.POSTGRES && reason.equals("as released");
  }

  /** Whether it is listed as a consequence of an earlier difference. */
  boolean follows(KnownDifference cause) {
    return cause.isOf(release, script, port)
        && cause.line < line
        && reason.equals("after " + cause.line);
  }
}
