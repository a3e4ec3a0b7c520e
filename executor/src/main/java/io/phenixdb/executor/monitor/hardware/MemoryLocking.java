package io.phenixdb.executor.monitor.hardware;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the heap and the other anonymous memory of the process from being swapped out. Unlike
 * {@code mlockall}, it leaves mapped files alone, which can be larger than the machine's memory.
 */
final class MemoryLocking implements ProcessControl {
  /** A writable private mapping without a file or a name. */
  private static final Pattern ANONYMOUS =
      Pattern.compile("(\\p{XDigit}+)-(\\p{XDigit}+) rw.p \\S+ \\S+ 0\\s*");

  private final Path process;
  private final SystemCalls calls;
  private boolean locked;

  private record Range(long address, long bytes) {}

  /**
   * Locks the memory of a process.
   *
   * @param process its folder in {@code /proc}
   */
  MemoryLocking(Path process, SystemCalls calls) {
    this.process = process;
    this.calls = calls;
  }

  @Override
  public String apply() throws IOException {
    long bytes = 0;
    for (Range range : ranges()) {
      try {
        calls.lock(range.address(), range.bytes());
        locked = true;
        bytes += range.bytes();
      } catch (IOException e) {
        if (ranges().contains(range)) { // Else it was unmapped meanwhile.
          throw new IOException(e.getMessage() + "; the limit of ulimit -l may be too low", e);
        }
      }
    }
    return (bytes >> 20) + " MiB are locked as far as they are used";
  }

  @Override
  public void undo() throws IOException {
    if (locked) {
      locked = false;
      calls.unlockAll();
    }
  }

  private List<Range> ranges() throws IOException {
    List<Range> ranges = new ArrayList<>();
    for (String line : Files.readAllLines(process.resolve("maps"), StandardCharsets.ISO_8859_1)) {
      Matcher mapping = ANONYMOUS.matcher(line);
      if (mapping.matches()) {
        long start = Long.parseUnsignedLong(mapping.group(1), 16);
        ranges.add(new Range(start, Long.parseUnsignedLong(mapping.group(2), 16) - start));
      }
    }
    return ranges;
  }
}
