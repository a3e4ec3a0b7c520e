package io.phenixdb.storage.index.gpu;

/** A failure or refusal of GPU work. Never leaves this package. */
sealed class GpuException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean outOfMemory;

  GpuException(String message) {
    this(message, false);
  }

  GpuException(String message, boolean outOfMemory) {
    super(message);
    this.outOfMemory = outOfMemory;
  }

  GpuException(String message, Throwable cause) {
    super(message, cause);
    this.outOfMemory = false;
  }

  /** The card's results differ from the processor's. */
  static final class Mismatch extends GpuException {
    private static final long serialVersionUID = 1;

    Mismatch(String message) {
      super(message);
    }
  }

  /** Whether the card lacks room for now, and is sound. */
  boolean isOutOfMemory() {
    return outOfMemory;
  }
}
