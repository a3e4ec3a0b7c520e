package io.phenixdb.storage.gpu;

/** Why a card does not do a piece of work. Never leaves this package. */
final class GpuException extends RuntimeException {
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

  /** Whether the card lacks room for now, and is sound. */
  boolean isOutOfMemory() {
    return outOfMemory;
  }
}
