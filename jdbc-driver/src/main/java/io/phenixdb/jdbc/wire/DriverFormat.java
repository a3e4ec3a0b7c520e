package io.phenixdb.jdbc.wire;

/** The forms of types and values that a driver reads. */
public enum DriverFormat {
  /** Values in their layouts, and each type with its description and style. */
  CURRENT,

  /** A driver of release 0.5.0: values in their layouts, and types without descriptions. */
  UNDESCRIBED,

  /**
   * A driver of release 0.5.0 with {@code compatibility=postgresql}: types with descriptions, and
   * the texts of all values other than integers and bytes.
   */
  TEXTS
}
