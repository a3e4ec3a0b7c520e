package io.phenixdb.parser.grammar;

/**
 * A number or a character string in the text of a statement.
 *
 * @param start the offset of its first character, or of the sign or type name that belongs to it
 * @param end the offset behind its last character
 * @param text the digits with their sign, or the string without its quotes
 */
public record Literal(int start, int end, Kind kind, Role role, String text) {
  /** How it is written. */
  public enum Kind {
    INTEGER,
    DECIMAL,
    /** A number with an exponent. */
    APPROXIMATE,
    STRING,
    DATE,
    TIMESTAMP
  }

  /** What it stands for. */
  public enum Role {
    /** A whole value that is compared or assigned. */
    VALUE,
    /** The number of LIMIT, OFFSET or FETCH. */
    ROW_COUNT,
    /** Anything else: an operand, an argument, or a part of the syntax such as a length. */
    OTHER
  }
}
