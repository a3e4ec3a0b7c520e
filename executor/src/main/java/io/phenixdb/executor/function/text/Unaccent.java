package io.phenixdb.executor.function.text;

import java.text.Normalizer;

/**
 * Removes diacritical marks from Latin and Greek letters, and spells out ligatures and typographic
 * punctuation in ASCII. Other scripts are unchanged, since their diacritics distinguish letters.
 */
final class Unaccent {
  private Unaccent() {}

  static String of(String text) {
    StringBuilder out = new StringBuilder(text.length());
    text.codePoints().forEach(c -> append(c, out));
    return out.toString();
  }

  private static void append(int c, StringBuilder out) {
    if (c < 0x80) {
      out.append((char) c);
      return;
    }
    String letter = Character.toString(c);
    String decomposed =
        switch (Character.UnicodeScript.of(c)) {
          case LATIN -> Normalizer.normalize(letter, Normalizer.Form.NFKD);
          case GREEK -> Normalizer.normalize(letter, Normalizer.Form.NFD);
          default -> letter;
        };
    decomposed
        .codePoints()
        .filter(part -> !isMark(part))
        .forEach(part -> out.append(spelled(part)));
  }

  private static boolean isMark(int c) {
    return Character.UnicodeBlock.COMBINING_DIACRITICAL_MARKS.equals(Character.UnicodeBlock.of(c));
  }

  /** Characters that Unicode does not decompose. */
  private static String spelled(int c) {
    return switch (c) {
      case 'ß' -> "ss";
      case 'ẞ' -> "SS";
      case 'æ' -> "ae";
      case 'Æ' -> "AE";
      case 'œ' -> "oe";
      case 'Œ' -> "OE";
      case 'þ' -> "th";
      case 'Þ' -> "TH";
      case 'ø' -> "o";
      case 'Ø' -> "O";
      case 'ł' -> "l";
      case 'Ł' -> "L";
      case 'đ', 'ð' -> "d";
      case 'Đ', 'Ð' -> "D";
      case 'ħ' -> "h";
      case 'Ħ' -> "H";
      case 'ŧ' -> "t";
      case 'Ŧ' -> "T";
      case 'ŋ' -> "n";
      case 'Ŋ' -> "N";
      case 'ı' -> "i";
      case 'ё' -> "е";
      case 'Ё' -> "Е";
      case '‘', '’' -> "'";
      case '“', '”' -> "\"";
      case '«' -> "<<";
      case '»' -> ">>";
      case '‐', '‑', '‒', '–', '—', '−' -> "-";
      case '…' -> "...";
      default -> Character.toString(c);
    };
  }
}
