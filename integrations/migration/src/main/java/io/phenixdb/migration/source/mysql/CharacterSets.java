package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.JdbcReader;
import java.nio.charset.Charset;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decodes strings as one server does. Java's tables differ from the servers' in many character
 * sets, so the server is asked once for all characters of each set that is not Unicode.
 * Thread-safe.
 */
final class CharacterSets {
  private static final Map<String, String> UNICODE =
      Map.of(
          "",
          "UTF-8",
          "binary",
          "UTF-8",
          "utf8",
          "UTF-8",
          "utf8mb3",
          "UTF-8",
          "utf8mb4",
          "UTF-8",
          "ucs2",
          "UTF-16BE",
          "utf16",
          "UTF-16BE",
          "utf16le",
          "UTF-16LE",
          "utf32",
          "UTF-32BE");

  /** From this code on, GB 18030 enumerates the supplementary planes, which needs no table. */
  private static final long GB18030_SUPPLEMENTARY = 0x9030_8130L;

  private final MySqlSource source;

  /** For each set, its characters by their bytes as a big-endian number. */
  private final Map<String, Map<Long, String>> tables = new ConcurrentHashMap<>();

  CharacterSets(MySqlSource source) {
    this.source = source;
  }

  /** Throws {@link IllegalArgumentException} for bytes without a character. */
  String decode(byte[] bytes, String characterSet) {
    if (UNICODE.get(characterSet) instanceof String encoding) {
      return JdbcReader.decode(bytes, Charset.forName(encoding));
    }
    Map<Long, String> table = tables.computeIfAbsent(characterSet, this::ask);
    StringBuilder text = new StringBuilder(bytes.length);
    long code = 0;
    int start = 0;
    for (int i = 0; i < bytes.length && i - start < Integer.BYTES; i++) {
      code = (code << Byte.SIZE) | (bytes[i] & 0xFF);
      String character =
          code >= GB18030_SUPPLEMENTARY && characterSet.equals("gb18030")
              ? JdbcReader.decode(
                  Arrays.copyOfRange(bytes, start, i + 1), Charset.forName("GB18030"))
              : table.get(code);
      if (character != null) {
        text.append(character);
        code = 0;
        start = i + 1;
      }
    }
    if (start < bytes.length) {
      throw new IllegalArgumentException(
          Table.abbreviate(Row.hex(bytes)) + " is not valid " + characterSet);
    }
    return text.toString();
  }

  private Map<Long, String> ask(String characterSet) {
    Map<Long, String> table = new HashMap<>();
    try (SqlConnection connection = source.connect()) {
      long longest =
          connection
              .row(
                  "SELECT maxlen FROM information_schema.character_sets WHERE character_set_name = ?",
                  characterSet)
              .number(0);
      for (List<String> positions : candidates(longest)) {
        for (Row row : connection.rows(query(characterSet, positions))) {
          long code = Long.parseLong(row.text(0), 16);
          String character = row.text(1);
          if (character.codePoints().count() == 1 && (code == '?' || !character.equals("?"))) {
            table.put(code, character);
          }
        }
      }
      return table;
    } catch (SQLException e) {
      throw new MigrationException(
          "cannot read the character set " + characterSet + ": " + MigrationException.reason(e), e);
    }
  }

  /** For each length of a character, the possible bytes at each of its positions. */
  private static List<List<String>> candidates(long longestBytes) {
    List<List<String>> lengths = new ArrayList<>(List.of(List.of(bytes(0, 0xFF))));
    String high = bytes(0x81, 0xFE);
    if (longestBytes > 1) {
      lengths.add(List.of(high, bytes(0x40, 0xFE)));
    }
    if (longestBytes == 3) {
      lengths.add(List.of(bytes(0x8F, 0x8F), high, high)); // EUC-JP
    } else if (longestBytes == 4) {
      lengths.add(List.of(bytes(0x81, 0x84), bytes('0', '9'), high, bytes('0', '9'))); // GB 18030
    }
    return lengths;
  }

  private static String bytes(int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj("SELECT '%02X' AS b"::formatted)
        .collect(Collectors.joining(" UNION ALL ", "(", ")"));
  }

  private static String query(String characterSet, List<String> positions) {
    List<Integer> all = IntStream.range(0, positions.size()).boxed().toList();
    return """
    SELECT code, CONVERT(CONVERT(UNHEX(code) USING %1$s) USING utf8mb4)
    FROM (SELECT CONCAT(%2$s) AS code FROM %3$s) codes WHERE HEX(CONVERT(UNHEX(code) USING %1$s)) = code
    """
        .formatted(
            characterSet,
            SqlText.join(all, i -> "p" + i + ".b", ", "),
            SqlText.join(all, i -> positions.get(i) + " p" + i, ", "));
  }
}
