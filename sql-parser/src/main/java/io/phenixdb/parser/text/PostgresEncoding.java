package io.phenixdb.parser.text;

import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's character encodings. Text is stored in UTF8; a client may use most others. */
public enum PostgresEncoding {
  /** Bytes that pass as they are have to be what the server stores. */
  SQL_ASCII(0, 1, "UTF-8"),
  EUC_JP(1, 3, "EUC-JP"),
  EUC_CN(2, 3, "GB2312"),
  EUC_KR(3, 3, "EUC-KR"),
  EUC_TW(4, 4, null),
  EUC_JIS_2004(5, 3, null),
  UTF8(6, 4, "UTF-8"),
  MULE_INTERNAL(7, 4, null),
  LATIN1(8, 1, "ISO-8859-1"),
  LATIN2(9, 1, "ISO-8859-2"),
  LATIN3(10, 1, "ISO-8859-3"),
  LATIN4(11, 1, "ISO-8859-4"),
  LATIN5(12, 1, "ISO-8859-9"),
  LATIN6(13, 1, "ISO-8859-10"),
  LATIN7(14, 1, "ISO-8859-13"),
  LATIN8(15, 1, "ISO-8859-14"),
  LATIN9(16, 1, "ISO-8859-15"),
  LATIN10(17, 1, "ISO-8859-16"),
  WIN1256(18, 1, "windows-1256"),
  WIN1258(19, 1, "windows-1258"),
  WIN866(20, 1, "IBM866"),
  WIN874(21, 1, "x-windows-874"),
  KOI8R(22, 1, "KOI8-R"),
  WIN1251(23, 1, "windows-1251"),
  WIN1252(24, 1, "windows-1252"),
  ISO_8859_5(25, 1, "ISO-8859-5"),
  ISO_8859_6(26, 1, "ISO-8859-6"),
  ISO_8859_7(27, 1, "ISO-8859-7"),
  ISO_8859_8(28, 1, "ISO-8859-8"),
  WIN1250(29, 1, "windows-1250"),
  WIN1253(30, 1, "windows-1253"),
  WIN1254(31, 1, "windows-1254"),
  WIN1255(32, 1, "windows-1255"),
  WIN1257(33, 1, "windows-1257"),
  KOI8U(34, 1, "KOI8-U"),
  SJIS(35, 2, "windows-31j"),
  BIG5(36, 2, "Big5"),
  GBK(37, 2, "GBK"),
  UHC(38, 2, null),
  GB18030(39, 4, "GB18030"),
  JOHAB(40, 3, null),
  SHIFT_JIS_2004(41, 2, null);

  /** The constants stand in the order of their numbers. */
  private static final List<PostgresEncoding> BY_NUMBER = List.of(values());

  private static final Map<String, PostgresEncoding> BY_NAME = byName();

  private final int number;
  private final int maxBytes;
  private final @Nullable String charsetName;

  PostgresEncoding(int number, int maxBytes, @Nullable String charsetName) {
    this.number = number;
    this.maxBytes = maxBytes;
    this.charsetName = charsetName;
  }

  /** The encoding with a number of PostgreSQL's catalog, or null. */
  public static @Nullable PostgresEncoding numbered(long number) {
    return number >= 0 && number < BY_NUMBER.size() ? BY_NUMBER.get((int) number) : null;
  }

  /** The encoding with a name of PostgreSQL or Java, whose case and signs do not count; or null. */
  public static @Nullable PostgresEncoding named(String name) {
    return BY_NAME.get(letters(name));
  }

  /** As {@link #named}, but null too if text cannot be converted to and from the encoding. */
  public static @Nullable PostgresEncoding ofClient(String name) {
    return named(name) instanceof PostgresEncoding found
            && found.charsetName != null
            && Charset.isSupported(found.charsetName)
        ? found
        : null;
  }

  public int number() {
    return number;
  }

  /** The most bytes that one character takes. */
  public int maxBytes() {
    return maxBytes;
  }

  /** The character set of an encoding that {@link #ofClient} returns. */
  public Charset charset() {
    return Charset.forName(Objects.requireNonNull(charsetName, name()));
  }

  private static Map<String, PostgresEncoding> byName() {
    Map<String, PostgresEncoding> names = new HashMap<>(Map.of("unicode", UTF8, "utf8", UTF8));
    for (PostgresEncoding each : values()) {
      names.putIfAbsent(letters(each.name()), each);
      if (each.charsetName != null) {
        names.putIfAbsent(letters(each.charsetName), each);
      }
    }
    return Map.copyOf(names);
  }

  private static String letters(String name) {
    StringBuilder letters = new StringBuilder(name.length());
    for (char c : name.toLowerCase(Locale.ROOT).toCharArray()) {
      if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
        letters.append(c);
      }
    }
    return letters.toString();
  }
}
