package io.phenixdb.storage.shard.wire;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A record: its components in the order of their declaration, except those {@link NotSent}. */
final class RecordCodec implements Codec {
  private final Codecs codecs;
  private final RecordComponent[] components;
  private final Method[] accessors;
  private final Constructor<?> constructor;

  /** Derived at the first use, because a record may contain its own type. */
  private volatile Codec @Nullable [] parts;

  RecordCodec(Class<?> type, Codecs codecs) {
    this.codecs = codecs;
    this.components = type.getRecordComponents();
    this.accessors =
        Arrays.stream(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
    try {
      this.constructor =
          type.getDeclaredConstructor(
              Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " has no canonical constructor", e);
    }
    constructor.setAccessible(true);
    Arrays.stream(accessors).forEach(accessor -> accessor.setAccessible(true));
  }

  private Codec codecOf(RecordComponent component) {
    return component.isAnnotationPresent(NotSent.class)
        ? new Omitted(Array.get(Array.newInstance(component.getType(), 1), 0))
        : codecs.of(component.getGenericType());
  }

  /** Takes no bytes, and reads as the default value of its type. */
  private record Omitted(@Nullable Object zero) implements Codec {
    @Override
    public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {}

    @Override
    public @Nullable Object read(ByteReader in, Catalog catalog) {
      return zero;
    }
  }

  private Codec[] parts() {
    Codec[] known = parts;
    if (known == null) {
      known = Arrays.stream(components).map(this::codecOf).toArray(Codec[]::new);
      parts = known;
    }
    return known;
  }

  @Override
  public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
    Codec[] all = parts();
    try {
      for (int i = 0; i < all.length; i++) {
        all[i].write(accessors[i].invoke(value), out, catalog);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read a " + constructor.getName(), e);
    }
  }

  @Override
  public Object read(ByteReader in, Catalog catalog) {
    Codec[] all = parts();
    @Nullable Object[] values = new Object[all.length];
    for (int i = 0; i < all.length; i++) {
      values[i] = all[i].read(in, catalog);
    }
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw in.corrupt("an invalid " + constructor.getName() + " (" + e.getCause() + ")");
    }
  }
}
