package io.phenixdb.executor.file.text;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;

/**
 * The rules that apply to all records of a text file.
 *
 * @param name of the text, for messages
 * @param width how many fields a record has
 * @param padded whether fields may be missing at a record's end, which are NULL then
 */
public record RecordRules(String name, int width, boolean padded, EmptyRecords emptyRecords) {

  /**
   * What becomes of a record of nothing but delimiters. Databases write a row of NULLs that way,
   * and spreadsheets an empty row.
   */
  public enum EmptyRecords {
    KEPT,
    SKIPPED,
    /** Kept before other records, and an error at the end of the text. */
    REFUSED_AT_END;

    /** What the option SKIP_EMPTY_ROWS asks for. */
    public static EmptyRecords of(FileOptions options, EmptyRecords otherwise) {
      if (!options.has(FileOption.SKIP_EMPTY_ROWS)) {
        return otherwise;
      }
      return options.flag(FileOption.SKIP_EMPTY_ROWS, false) ? SKIPPED : KEPT;
    }
  }
}
