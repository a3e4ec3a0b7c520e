package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.nio.file.Path;

/** Says that a file is not what was written. */
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1L;

  /** A file with the place where that shows. */
  public DamagedFileException(Path file, long offsetBytes, String what) {
    super(file + " is damaged at offset " + offsetBytes + ": " + what);
  }
}
