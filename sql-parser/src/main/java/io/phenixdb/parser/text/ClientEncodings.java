package io.phenixdb.parser.text;

import java.nio.charset.Charset;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The character sets of the setting client_encoding, by PostgreSQL's names. Stateless. */
public final class ClientEncodings {
  private static final Map<String, String> CHARSETS = charsets();

  private ClientEncodings() {}

  private static Map<String, String> charsets() {
    Map<String, String> names = new LinkedHashMap<>();
    names.put("UTF8", "UTF-8");
    // Bytes that pass as they are have to be what the server stores.
    names.put("SQL_ASCII", "UTF-8");
    int[] parts = {1, 2, 3, 4, 9, 10, 13, 14, 15, 16};
    for (int i = 0; i < parts.length; i++) {
      names.put("LATIN" + (i + 1), "ISO-8859-" + parts[i]);
    }
    for (int part = 5; part <= 8; part++) {
      names.put("ISO_8859_" + part, "ISO-8859-" + part);
    }
    for (int page = 1250; page <= 1258; page++) {
      names.put("WIN" + page, "windows-" + page);
    }
    names.put("WIN866", "IBM866");
    names.put("WIN874", "x-windows-874");
    names.put("KOI8R", "KOI8-R");
    names.put("KOI8U", "KOI8-U");
    names.put("EUC_JP", "EUC-JP");
    names.put("EUC_KR", "EUC-KR");
    names.put("EUC_CN", "GB2312");
    names.put("SJIS", "windows-31j");
    names.put("BIG5", "Big5");
    names.put("GBK", "GBK");
    names.put("GB18030", "GB18030");
    names.values().removeIf(name -> !Charset.isSupported(name));
    return Collections.unmodifiableMap(names);
  }

  /** PostgreSQL's name for a name of an encoding, whose case and signs do not count; or null. */
  public static @Nullable String canonical(String given) {
    String wanted = letters(given).equals("unicode") ? "utf8" : letters(given);
    return CHARSETS.entrySet().stream()
        .filter(each ->
            letters(each.getKey()).equals(wanted) || letters(each.getValue()).equals(wanted))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** The character set of a canonical name. */
  public static Charset charset(String canonical) {
    return Charset.forName(Objects.requireNonNull(CHARSETS.get(canonical), canonical));
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
