package io.phenixdb.executor.value;

import java.io.ByteArrayOutputStream;

/** A text in UTF-8 to which others are appended, in amortized time of their own length. */
public final class ExpandedText extends ExpandedValue {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  public ExpandedText(byte[] initial) {
    bytes.writeBytes(initial);
  }

  /** Appends a text. */
  public void append(byte[] text) {
    bytes.writeBytes(text);
    changed();
  }

  @Override
  Object copy() {
    return bytes.toByteArray();
  }
}
