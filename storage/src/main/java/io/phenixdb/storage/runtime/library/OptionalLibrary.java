package io.phenixdb.storage.runtime.library;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/**
 * A library that the artifact {@code phenix-lean} does not bring. A feature calls {@link #require}
 * before it changes anything, and before it initializes a class that uses the library. Thread-safe.
 */
public enum OptionalLibrary {
  ICU("com.ibm.icu:icu4j:77.1", "com.ibm.icu.text.Collator"),
  BOUNCY_CASTLE(
      "org.bouncycastle:bcprov-jdk18on:1.82",
      "org.bouncycastle.crypto.generators.Argon2BytesGenerator"),
  /** Brings JNA and JNR. */
  CHRONICLE_QUEUE("net.openhft:chronicle-queue:2026.4", "net.openhft.chronicle.queue.RollCycle"),
  SNAPPY("org.xerial.snappy:snappy-java:1.1.10.8", "org.xerial.snappy.Snappy"),
  LZ4("at.yawk.lz4:lz4-java:1.10.3", "net.jpountz.lz4.LZ4Factory");

  private final String coordinates;
  private final String className;

  OptionalLibrary(String coordinates, String className) {
    this.coordinates = coordinates;
    this.className = className;
  }

  /** Its Maven coordinates, with the version that the database is tested with. */
  public String coordinates() {
    return coordinates;
  }

  /** Whether the engine's class loader finds it. */
  public boolean isPresent() {
    try {
      return Class.forName(className, false, OptionalLibrary.class.getClassLoader()) != null;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /**
   * Checks that it is present.
   *
   * @param feature the subject of the message, such as "a password"
   * @throws DatabaseException 0A000, which names the dependency to add
   */
  public void require(String feature) {
    if (!isPresent()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          feature
              + " needs a library that is not on the class path; add the dependency "
              + coordinates);
    }
  }
}
