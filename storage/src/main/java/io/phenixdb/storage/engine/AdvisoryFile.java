package io.phenixdb.storage.engine;

/** A file of a database whose loss loses no data. Backups omit it. */
public enum AdvisoryFile {
  /** The history of the database's size. */
  USAGE("usage.bin"),
  /** What the advisor and the tuner have learned. */
  TUNING("tuning.json");

  private final String fileName;

  AdvisoryFile(String fileName) {
    this.fileName = fileName;
  }

  /** Its name in the database directory. */
  public String fileName() {
    return fileName;
  }
}
