package io.phenixdb.executor.file.text;

/** Reads the records of a text one by one. Confined to one thread; closing it closes the text. */
public interface RecordReader extends AutoCloseable {

  /**
   * Goes to the next record.
   *
   * @return false at the end
   * @throws io.phenixdb.storage.error.DatabaseException 22P04 for a record that cannot be read; the
   *     next one can be read if {@link #isComplete} is true
   */
  boolean next();

  /** Lets the next call of {@link #next} stay at the record. */
  void again();

  /** The record; the same object each time. */
  TextRecord record();

  /** Whether a field means NULL. */
  boolean isNull(int field);

  /** Whether a field holds a text for NULL, in quotes or not. */
  boolean isNullText(int field);

  /** Whether the last record was read to its end, so that the next one can be read. */
  boolean isComplete();

  @Override
  void close();
}
