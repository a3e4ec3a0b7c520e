package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.source.JdbcReader;
import java.nio.charset.Charset;
import java.util.Map;

/** Decodes strings in the character sets of MySQL. Bytes without a character are an error. */
final class CharacterSets {
  /** The sets whose names mean something else in Java, or nothing. */
  private static final Map<String, String> JAVA_NAMES =
      Map.ofEntries(
          Map.entry("utf8mb3", "UTF-8"),
          Map.entry("utf8mb4", "UTF-8"),
          Map.entry("ucs2", "UTF-16BE"),
          Map.entry("utf16", "UTF-16BE"),
          Map.entry("utf16le", "UTF-16LE"),
          Map.entry("utf32", "UTF-32BE"),
          Map.entry("latin7", "ISO-8859-13"),
          Map.entry("koi8r", "KOI8-R"),
          Map.entry("koi8u", "KOI8-U"),
          Map.entry("ujis", "EUC-JP"),
          Map.entry("cp932", "windows-31j"),
          Map.entry("euckr", "x-windows-949"),
          Map.entry("macce", "x-MacCentralEurope"));

  /** MySQL's latin1 is windows-1252, whose five unassigned bytes stand for control characters. */
  private static final char[] LATIN1 = new char[256];

  static {
    for (int code = 0; code < LATIN1.length; code++) {
      char character =
          new String(new byte[] {(byte) code}, Charset.forName("windows-1252")).charAt(0);
      LATIN1[code] = character == '\uFFFD' ? (char) code : character;
    }
  }

  private CharacterSets() {}

  /** Throws {@link IllegalArgumentException} for invalid bytes or an unknown character set. */
  static String decode(byte[] bytes, String characterSet) {
    if (characterSet.equals("latin1")) {
      char[] text = new char[bytes.length];
      for (int i = 0; i < bytes.length; i++) {
        text[i] = LATIN1[bytes[i] & 0xFF];
      }
      return new String(text);
    }
    String name =
        characterSet.isEmpty() ? "UTF-8" : JAVA_NAMES.getOrDefault(characterSet, characterSet);
    Charset charset = Charset.forName(name, null);
    if (charset == null) {
      throw new IllegalArgumentException("the character set " + characterSet + " is not supported");
    }
    return JdbcReader.decode(bytes, charset);
  }
}
