package io.phenixdb.server.http;

import io.phenixdb.storage.runtime.file.TextInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a configuration file: the part of TOML 1.0 that has keys with strings, integers and
 * booleans, and comments. Unsupported syntax is refused with its line number. Stateless.
 */
final class ConfigFile {
  private static final Pattern LINE = Pattern.compile("([A-Za-z0-9_-]+)\\s*=\\s*(.*)");
  private static final Pattern VALUE =
      Pattern.compile(
          "(?:\"(?<text>(?:[^\"\\\\]|\\\\.)*)\"|'(?<literal>[^']*)'"
              + "|(?<number>[+-]?[0-9](?:_?[0-9])*)|(?<flag>true|false))\\s*(?:#.*)?");

  private ConfigFile() {}

  /**
   * A value and where it stands.
   *
   * @param text without quotes, escapes resolved
   * @param line from 1
   */
  record Value(String text, int line) {}

  /**
   * The values by their keys, in the order of the file.
   *
   * @throws IllegalArgumentException naming file and line, for what cannot be read
   */
  static Map<String, Value> read(Path file) {
    List<String> lines;
    try (BufferedReader text = new BufferedReader(new TextInput(Files.newInputStream(file)))) {
      lines = text.readAllLines();
    } catch (TextInput.UnreadableTextException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new IllegalArgumentException("the configuration file " + file + " cannot be read", e);
    }
    Map<String, Value> values = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      Matcher parts = LINE.matcher(line);
      if (!parts.matches()) {
        throw wrong(file, i + 1, "'" + line + "' is no line of the form key = value");
      }
      String key = parts.group(1);
      if (values.containsKey(key)) {
        throw wrong(file, i + 1, "'" + key + "' is specified more than once");
      }
      values.put(key, new Value(value(file, i + 1, parts.group(2)), i + 1));
    }
    return values;
  }

  private static String value(Path file, int line, String text) {
    Matcher value = VALUE.matcher(text);
    if (!value.matches()) {
      throw wrong(file, line, text + " is no value: write \"text\", a whole number, true or false");
    }
    if (value.group("text") != null) {
      return unescaped(file, line, value.group("text"));
    } else if (value.group("literal") != null) {
      return value.group("literal");
    } else if (value.group("number") != null) {
      return value.group("number").replace("_", "");
    }
    return value.group("flag");
  }

  private static String unescaped(Path file, int line, String text) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '\\') {
        out.append(c);
        continue;
      }
      char escape = text.charAt(++i);
      switch (escape) {
        case '"', '\\' -> out.append(escape);
        case 'n' -> out.append('\n');
        case 't' -> out.append('\t');
        default -> throw wrong(file, line, "the escape \\" + escape + " is not known");
      }
    }
    return out.toString();
  }

  /** An error at a line. */
  static IllegalArgumentException wrong(Path file, int line, String what) {
    return new IllegalArgumentException(file + ", line " + line + ": " + what);
  }
}
