package io.phenixdb.storage.log;

/**
 * A record to append, or one that was read; position and checksum belong to the envelope that the
 * log puts around it.
 *
 * @param transactionId the writer, 0 for records outside of transactions
 * @param commitTimestamp hybrid logical clock
 * @param schemaVersion catalog version under which the payload was made
 * @param payload logical effects; not to be changed once it is here
 * @param sealed whether the payload is encrypted: docs/formats/encryption.md
 * @param schema whose rows the payload has, which decides on the key; empty for what is of none.
 *     Only a log that machines share has it written down
 */
public record LogRecord(
    LogRecordType type,
    long transactionId,
    long commitTimestamp,
    long schemaVersion,
    byte[] payload,
    boolean sealed,
    String schema) {

  /** A record whose payload is as it was made. */
  public LogRecord(
      LogRecordType type,
      long transactionId,
      long commitTimestamp,
      long schemaVersion,
      byte[] payload) {
    this(type, transactionId, commitTimestamp, schemaVersion, payload, false, "");
  }

  /** The same with the rows of a schema. */
  public LogRecord of(String owner) {
    return new LogRecord(
        type, transactionId, commitTimestamp, schemaVersion, payload, sealed, owner);
  }

  /** The same with its payload in another form. */
  public LogRecord with(byte[] other, boolean isSealed) {
    return new LogRecord(
        type, transactionId, commitTimestamp, schemaVersion, other, isSealed, schema);
  }
}
