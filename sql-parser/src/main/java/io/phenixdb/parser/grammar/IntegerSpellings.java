package io.phenixdb.parser.grammar;

import java.math.BigInteger;

/** Reads whole numbers such as {@code 25_000}, {@code 0xFF}, {@code 0o17} and {@code 0b101}. */
final class IntegerSpellings {
  private IntegerSpellings() {}

  /** Returns the number in plain decimal digits. */
  static String decimal(String spelling) {
    String digits = spelling.replace("_", "");
    int radix =
        switch (Character.toLowerCase(digits.charAt(1))) {
          case 'x' -> 16;
          case 'o' -> 8;
          case 'b' -> 2;
          default -> 10;
        };
    return radix == 10 ? digits : new BigInteger(digits.substring(2), radix).toString();
  }
}
