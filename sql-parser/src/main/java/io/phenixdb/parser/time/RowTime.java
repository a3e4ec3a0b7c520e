package io.phenixdb.parser.time;

/** The kind of a column that is {@code GENERATED ALWAYS AS ROW START} or {@code ROW END}. */
public enum RowTime {
  /** From when on the row's version was current. */
  START,
  /** Until when the row's version was current. */
  END;

  @Override
  public String toString() {
    return "ROW " + name();
  }
}
