package io.phenixdb.benchmarks.adaptive;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * A file with a trace, plain or packed by gzip or xz (which needs the program of that name):
 *
 * <ul>
 *   <li>{@code NAME.trace}: big endian keys of four bytes, or of eight
 *   <li>{@code NAME.arc}: lines {@code first count 0 number}, each for {@code count} keys from
 *       {@code first} on
 * </ul>
 */
record TraceFile(Path path) {
  private static final String LINES = ".arc";
  private static final String BINARY = ".trace";
  private static final int MOST_KEYS = 200_000_000;

  /** The traces in a folder and those below it, by name. */
  static List<TraceFile> in(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file ->
              Files.isRegularFile(file)
                  && file.toString().matches(".*\\.(trace|arc)(\\.gz|\\.xz)?"))
          .sorted()
          .map(TraceFile::new)
          .toList();
    }
  }

  private String fileName() {
    return path.getFileName().toString();
  }

  /** What the trace is called: the file's name up to the first dot. */
  String name() {
    return fileName().substring(0, fileName().indexOf('.'));
  }

  /** Reads it. */
  AccessTrace read() throws IOException {
    try (InputStream in = open()) {
      return fileName().contains(LINES) ? readLines(in) : readKeys(in.readAllBytes());
    }
  }

  private InputStream open() throws IOException {
    if (fileName().endsWith(".xz")) {
      Process process =
          new ProcessBuilder("xz", "-dc", path.toString())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      return new BufferedInputStream(process.getInputStream());
    }
    InputStream file = new BufferedInputStream(Files.newInputStream(path));
    return fileName().endsWith(".gz") ? new GZIPInputStream(file) : file;
  }

  private AccessTrace readKeys(byte[] bytes) throws IOException {
    if (bytes.length == 0 || bytes.length % Integer.BYTES != 0) {
      throw new IOException(path + " has " + bytes.length + " bytes, not keys of " + BINARY);
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    int width = isLong(buffer) ? Long.BYTES : Integer.BYTES;
    long[] keys = new long[bytes.length / width];
    for (int i = 0; i < keys.length; i++) {
      keys[i] =
          width == Long.BYTES
              ? buffer.getLong(i * width)
              : Integer.toUnsignedLong(buffer.getInt(i * width));
    }
    return AccessTrace.of(name(), keys, keys.length);
  }

  /**
   * Whether keys have eight bytes, in which case the upper halves of small numbers are all zero.
   * Hashed keys are recognized by the name of their only known source.
   */
  private boolean isLong(ByteBuffer keys) {
    if (keys.capacity() % Long.BYTES != 0 || fileName().startsWith("scarab")) {
      return keys.capacity() % Long.BYTES == 0;
    }
    for (int at = 0; at < keys.capacity(); at += Long.BYTES) {
      if (keys.getInt(at) != 0) {
        return false;
      }
    }
    return true;
  }

  private AccessTrace readLines(InputStream in) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    long[] keys = new long[1 << 16];
    int count = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] fields = line.trim().split("\\s+");
      if (fields.length < 2) {
        throw new IOException(path + " has the line \"" + line + "\", not \"first count ...\"");
      }
      long first = Long.parseLong(fields[0]);
      int more = Integer.parseInt(fields[1]);
      if (more < 0 || more > MOST_KEYS - count) {
        throw new IOException(path + " has more than " + MOST_KEYS + " keys");
      }
      if (count + more > keys.length) {
        keys = Arrays.copyOf(keys, Math.max(count + more, 2 * count));
      }
      for (int i = 0; i < more; i++) {
        keys[count++] = first + i;
      }
    }
    return AccessTrace.of(name(), keys, count);
  }
}
