package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.datetime.TimestampText;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A format of numbers as PostgreSQL's to_char and to_number take it: places of digits with 9 and 0,
 * point, groups, signs, and text between them. Immutable.
 */
final class NumberFormat {
  /** Longest first, so that a part is not taken for a shorter one. */
  private static final List<String> PARTS =
      List.of(
          "EEEE", "FM", "MI", "PL", "SG", "PR", "RN", "TH", "9", "0", ".", "D", ",", "G", "S", "L",
          "V", "B");

  private static final int ROMAN_WIDTH = 15;
  private static final int MAX_ROMAN = 3999;
  private static final int[] ROMAN_VALUES = {1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1};
  private static final String[] ROMAN_DIGITS = {
    "M", "CM", "D", "CD", "C", "XC", "L", "XL", "X", "IX", "V", "IV", "I"
  };

  /**
   * A part in capitals, or, with an empty name, text.
   *
   * @param length its characters in the format, with quotes and backslashes
   */
  private record Part(String name, String written, int length) {}

  private final String format;
  private final List<Part> parts = new ArrayList<>();
  private final Set<String> names = new HashSet<>();
  private boolean filled = true;
  private int wholePlaces;
  private int fractionPlaces;
  private int shift;

  private NumberFormat(String format, int maxFractionPlaces) {
    this.format = format;
    boolean behindPoint = false;
    boolean behindShift = false;
    int at = 0;
    while (at < format.length()) {
      Part part = partAt(at);
      at += part.length();
      switch (part.name()) {
        case "FM" -> filled = false;
        case "." -> {
          if (behindPoint) {
            throw Errors.invalidArgument("'" + format + "' has two points");
          }
          behindPoint = true;
        }
        case "V" -> behindShift = true;
        case "9", "0" -> {
          if (behindPoint && fractionPlaces >= maxFractionPlaces) {
            continue;
          } else if (behindPoint) {
            fractionPlaces++;
          } else {
            wholePlaces++;
            shift += behindShift ? 1 : 0;
          }
        }
        default -> {}
      }
      parts.add(part);
      names.add(part.name());
    }
  }

  static NumberFormat of(String format) {
    return new NumberFormat(format, Integer.MAX_VALUE);
  }

  /**
   * The format without the decimal places beyond the significant digits of a floating-point number.
   */
  NumberFormat limited(double value, int significantDigits) {
    double size = Math.abs(value);
    int whole =
        size < Long.MAX_VALUE
            ? Long.toString(Math.round(size)).length()
            : String.format(Locale.ROOT, "%.0f", size).length();
    return has("EEEE") || whole + fractionPlaces <= significantDigits
        ? this
        : new NumberFormat(format, significantDigits - whole);
  }

  private Part partAt(int at) {
    if (format.startsWith("\\\"", at)) {
      return new Part("", "\"", 2);
    }
    if (format.charAt(at) == '"') {
      return quotedAt(at);
    }
    for (String name : PARTS) {
      if (format.regionMatches(true, at, name, 0, name.length())) {
        String canonical = name.equals("D") ? "." : name.equals("G") ? "," : name;
        return new Part(canonical, format.substring(at, at + name.length()), name.length());
      }
    }
    return new Part("", format.substring(at, at + 1), 1);
  }

  /** Text between double quotes, in which a backslash quotes the next character. */
  private Part quotedAt(int start) {
    StringBuilder text = new StringBuilder();
    int at = start + 1;
    while (at < format.length() && format.charAt(at) != '"') {
      at += format.charAt(at) == '\\' && at + 1 < format.length() ? 1 : 0;
      text.append(format.charAt(at++));
    }
    return new Part("", text.toString(), at + 1 - start);
  }

  private boolean has(String name) {
    return names.contains(name);
  }

  /** A finite double as C rounds it for this format: from its binary value, and ties to even. */
  BigDecimal rounded(double value) {
    BigDecimal exact = new BigDecimal(value);
    return has("EEEE")
        ? exact.round(new MathContext(fractionPlaces + 1, RoundingMode.HALF_EVEN))
        : exact.setScale(fractionPlaces + shift, RoundingMode.HALF_EVEN);
  }

  /** A number in this format; digits become # where there are too few places. */
  String write(BigDecimal value) {
    if (has("RN")) {
      return parts.stream()
              .anyMatch(part -> part.name().equals("RN") && part.written().equals("rn"))
          ? roman(value).toLowerCase(Locale.ROOT)
          : roman(value);
    }
    if (has("EEEE")) {
      return exponential(value);
    }
    BigDecimal shown =
        value.abs().movePointRight(shift).setScale(fractionPlaces, RoundingMode.HALF_UP);
    String plain = shown.toPlainString();
    int point = plain.indexOf('.');
    String whole = point < 0 ? plain : plain.substring(0, point);
    String fraction = point < 0 ? "" : plain.substring(point + 1);
    if (whole.length() > wholePlaces) {
      whole = "#".repeat(wholePlaces);
      fraction = "#".repeat(fractionPlaces);
    } else if (whole.equals("0") && fractionPlaces > 0) {
      whole = "";
    }
    return new Writing(whole, fraction, value.signum() < 0 && shown.signum() != 0).text();
  }

  /** NaN or an infinity by its name, where that fits into the places of the whole digits. */
  String write(double special) {
    if (has("EEEE")) {
      return " " + "#".repeat(wholePlaces) + "." + "#".repeat(fractionPlaces + "EEEE".length());
    } else if (has("RN")) {
      return "#".repeat(ROMAN_WIDTH);
    }
    String name = Double.toString(Math.abs(special));
    return name.length() > wholePlaces
        ? new Writing("#".repeat(wholePlaces), "#".repeat(fractionPlaces), special < 0).text()
        : new NumberFormat(format, 0).new Writing(name, "", special < 0).text();
  }

  /** Puts the digits of one number into their places. */
  private final class Writing {
    private final String whole;
    private final String fraction;
    private final boolean negative;
    private final StringBuilder out = new StringBuilder();
    private int place;
    private int fractionPlace;
    private boolean zeros;

    /** Where the first digit or the point stands; negative before. */
    private int begin = -1;

    Writing(String whole, String fraction, boolean negative) {
      this.fraction = fraction;
      this.negative = negative;
      // A zero keeps one digit where FM would leave the point alone.
      this.whole = whole.isEmpty() && wholePlaces > 0 && keptFraction() == 0 ? "0" : whole;
    }

    String text() {
      int kept = keptFraction();
      boolean signed = false;
      boolean signFirst = false;
      for (Part part : parts) {
        switch (part.name()) {
          case "9", "0" -> {
            if (place < wholePlaces) {
              digit(part.name().equals("0"));
            } else if (fractionPlace++ < kept) {
              out.append(fraction.charAt(fractionPlace - 1));
            }
          }
          case "." -> {
            begin();
            out.append(fractionPlaces > 0 || whole.startsWith("#") ? "." : "");
          }
          case "," -> out.append(begin >= 0 ? "," : filled ? " " : "");
          case "S" -> {
            signed = true;
            signFirst = begin < 0 && place == 0;
            out.append(signFirst ? "" : negative ? "-" : "+");
          }
          case "SG" -> {
            signed = true;
            out.append(negative ? '-' : '+');
          }
          case "MI" -> {
            signed = true;
            out.append(negative ? "-" : filled ? " " : "");
          }
          case "PL" -> out.append(negative ? filled ? " " : "" : "+");
          case "PR" -> {
            signed = true;
            begin();
            out.insert(begin, negative ? "<" : filled ? " " : "");
            out.append(negative ? ">" : filled ? " " : "");
          }
          case "L" -> out.append(filled ? " " : "");
          case "TH" -> {
            String suffix = negative || fractionPlaces > 0 ? "" : TimestampText.ordinal(whole);
            out.append(part.written().equals("th") ? suffix : suffix.toUpperCase(Locale.ROOT));
          }
          case "" -> out.append(part.written());
          default -> {}
        }
      }
      begin();
      if (signFirst) {
        out.insert(begin, negative ? '-' : '+');
      } else if (!signed && wholePlaces + fractionPlaces > 0) {
        out.insert(begin, negative ? "-" : filled ? " " : "");
      }
      return out.toString();
    }

    private void begin() {
      begin = begin < 0 ? out.length() : begin;
    }

    private void digit(boolean zero) {
      zeros |= zero;
      int index = place++ - (wholePlaces - whole.length());
      if (index >= 0 || zeros) {
        begin();
        out.append(index >= 0 ? whole.charAt(index) : '0');
      } else {
        out.append(filled ? " " : "");
      }
    }

    /** With FM zeros at the end are left out, but for those in the places of 0. */
    private int keptFraction() {
      if (filled) {
        return fraction.length();
      }
      int required = 0;
      int seen = 0;
      for (Part part : parts) {
        if (part.name().equals("9") || part.name().equals("0")) {
          seen++;
          required = part.name().equals("0") ? Math.max(0, seen - wholePlaces) : required;
        }
      }
      int kept = fraction.length();
      while (kept > required && fraction.charAt(kept - 1) == '0') {
        kept--;
      }
      return kept;
    }
  }

  private String exponential(BigDecimal value) {
    BigDecimal size = value.signum() == 0 ? BigDecimal.ZERO : value.abs();
    String text = String.format(Locale.ROOT, "%." + fractionPlaces + "e", size);
    return (value.signum() < 0 ? "-" : filled ? " " : "") + text;
  }

  private String roman(BigDecimal value) {
    int rest =
        value
            .setScale(0, RoundingMode.HALF_UP)
            .max(BigDecimal.ZERO)
            .min(BigDecimal.valueOf(MAX_ROMAN + 1L))
            .intValue();
    if (rest == 0 || rest > MAX_ROMAN) {
      return "#".repeat(ROMAN_WIDTH);
    }
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < ROMAN_VALUES.length; i++) {
      for (; rest >= ROMAN_VALUES[i]; rest -= ROMAN_VALUES[i]) {
        out.append(ROMAN_DIGITS[i]);
      }
    }
    return filled ? " ".repeat(ROMAN_WIDTH - out.length()) + out : out.toString();
  }

  /** The number of a text: as many digits as there are places, point and sign. */
  BigDecimal read(String text) {
    if (has("RN") || has("EEEE")) {
      throw Errors.notSupported("RN and EEEE are for TO_CHAR alone; cast the text to a number");
    }
    StringBuilder digits = new StringBuilder();
    int at = 0;
    for (Part part : parts) {
      while (at < text.length() && " +-<".indexOf(text.charAt(at)) >= 0) {
        at++;
      }
      char next = at < text.length() ? text.charAt(at) : '\0';
      boolean digit = next >= '0' && next <= '9';
      switch (part.name()) {
        case "9", "0" -> {
          if (next == ',') {
            next = ++at < text.length() ? text.charAt(at) : '\0';
            digit = next >= '0' && next <= '9';
          }
          if (digit) {
            digits.append(next);
            at++;
          }
        }
        case "." -> {
          if (next == '.') {
            digits.append('.');
            at++;
          }
        }
        case "," -> at += next == ',' ? 1 : 0;
        case "L" -> at += digit || next == '.' ? 0 : 1;
        case "" -> at += digit || part.written().isBlank() ? 0 : part.written().length();
        default -> {}
      }
    }
    boolean negative = text.indexOf('-') >= 0 || text.strip().startsWith("<");
    try {
      CastText.requireShortNumber(digits.length());
      return new BigDecimal((negative ? "-" : "") + digits).movePointLeft(shift);
    } catch (NumberFormatException e) {
      throw Errors.badText(text, DataType.decimal(38, 16));
    }
  }
}
