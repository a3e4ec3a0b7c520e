package io.phenixdb.server.console;

import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.storage.runtime.file.TextInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Decodes a script in the encoding that its {@code SET client_encoding} names, from the next line
 * on. Confined to one thread.
 */
final class ScriptEncoding {
  private static final Set<String> SETTINGS = Set.of("client_encoding", "names");

  private final TextInput text;

  /** Reads from a stream, which the caller closes. */
  ScriptEncoding(InputStream script) throws IOException {
    this.text = new TextInput(new LineByLine(script));
  }

  /** The script's characters. */
  Reader text() {
    return text;
  }

  /** Takes a statement into account that has just been read. */
  void follow(ScriptReader.Statement statement) {
    String sql = statement.text();
    if (statement.kind() != ScriptReader.Kind.SQL || !sql.regionMatches(true, 0, "SET", 0, 3)) {
      return;
    }
    List<String> words = List.of(sql.toLowerCase(Locale.ROOT).split("[\\s='\"]+"));
    boolean sets =
        words.subList(0, Math.min(3, words.size())).stream().anyMatch(SETTINGS::contains);
    if (sets && PostgresEncoding.ofClient(words.getLast()) instanceof PostgresEncoding encoding) {
      text.switchTo(encoding.charset());
    }
  }

  /** Reads all of the script; {@link CharacterCodingException} for a byte that is no text. */
  void check() throws IOException {
    ScriptReader statements = new ScriptReader();
    ScriptLines lines = new ScriptLines(text);
    for (String line = lines.next(); line != null; line = lines.next()) {
      statements.feed(line).forEach(this::follow);
    }
  }

  /** Gives at most one line at a time, so that nothing is decoded ahead of a change. */
  private static final class LineByLine extends BufferedInputStream {
    LineByLine(InputStream in) {
      super(in);
    }

    @Override
    public synchronized int read(byte[] target, int offset, int length) throws IOException {
      int first = length == 0 ? 0 : read();
      if (length == 0 || first < 0) {
        return first;
      }
      int start = pos - 1;
      int most = Math.min(count, start + length);
      while (pos < most && buf[pos - 1] != '\n') {
        pos++;
      }
      System.arraycopy(buf, start, target, offset, pos - start);
      return pos - start;
    }
  }
}
