package io.phenixdb.jdbc.value;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A column of texts that the driver computes. */
record TextSource(Supplier<@Nullable String> current) implements ColumnSource {
  @Override
  public boolean isNull() {
    return current.get() == null;
  }

  @Override
  public String text() {
    return Objects.requireNonNull(current.get());
  }

  @Override
  public long longValue() {
    return Long.parseLong(text());
  }

  @Override
  public double doubleValue() {
    return Double.parseDouble(text());
  }

  @Override
  public byte[] bytes() {
    return text().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public float[] vector() {
    return VectorText.parse(text());
  }

  @Override
  public Elements elements() {
    throw new IllegalStateException("a text has no elements");
  }
}
