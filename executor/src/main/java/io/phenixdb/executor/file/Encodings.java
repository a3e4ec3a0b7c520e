package io.phenixdb.executor.file;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Character sets by their Java, PostgreSQL and common names. Stateless. */
public final class Encodings {
  private Encodings() {}

  /** The character set that the options name, or null when the file tells it. */
  public static @Nullable Charset of(FileOptions options) {
    String name = options.text(FileOption.ENCODING);
    if (name == null || name.equalsIgnoreCase("auto")) {
      return null;
    }
    String known =
        switch (name.toLowerCase(Locale.ROOT).replaceAll("[ _-]", "")) {
          case "utf8" -> "UTF-8";
          case "utf16" -> "UTF-16";
          case "sqlascii" -> "US-ASCII";
          case "ansi" -> "windows-1252";
          default -> name.replaceFirst("(?i)^(win|cp)[ -]?(125\\d)$", "windows-$2");
        };
    try {
      return Charset.forName(known);
    } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
      throw FileOptions.bad(
          FileOption.ENCODING, "'" + name + "' names no character set that is known here");
    }
  }
}
