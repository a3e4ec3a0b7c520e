package io.phenixdb.storage.shard.wire;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives codecs from declared types: scalars, arrays, lists, sets, maps, enums, records, sealed
 * interfaces of records and enums, and the classes that have a {@link Surrogate}. A decoder creates
 * only the classes that the declared type permits. Thread-safe.
 */
public final class Codecs {
  private final Map<Class<?>, Surrogate<?, ?>> surrogates = new HashMap<>();
  private final Map<Type, Codec> derived = new ConcurrentHashMap<>();

  /** Codecs for the types of storage. */
  public Codecs() {
    this(List.of());
  }

  /** Codecs for the types of storage and for further classes that are not records. */
  public Codecs(List<Surrogate<?, ?>> more) {
    Stream.concat(StorageSurrogates.all().stream(), more.stream())
        .forEach(surrogate -> surrogates.put(surrogate.type(), surrogate));
  }

  /**
   * The codec of a type. Those of record components are derived when they are first used.
   *
   * @throws IllegalArgumentException if the type has no encoding
   */
  public Codec of(Type type) {
    Codec codec = derived.get(type);
    if (codec == null) {
      codec = type instanceof Class<?> raw && raw.isPrimitive() ? derive(raw) : nullable(type);
      derived.put(type, codec);
    }
    return codec;
  }

  /** The bytes of one value. */
  public <T> byte[] encode(Class<T> type, T value, Catalog catalog) {
    ByteWriter out = new ByteWriter(256);
    of(type).write(value, out, catalog);
    return out.toByteArray();
  }

  /** The value that {@link #encode} has written; XX001 for other bytes. */
  public <T> T decode(Class<T> type, byte[] bytes, Catalog catalog) {
    ByteReader in = new ByteReader(bytes, "an encoded " + type.getSimpleName());
    Object value = of(type).read(in, catalog);
    if (value == null || in.remaining() > 0) {
      throw in.corrupt("no value, or bytes after it");
    }
    return type.cast(value);
  }

  private Codec nullable(Type type) {
    Codec present = derive(type);
    return new Codec() {
      @Override
      public void write(@Nullable Object value, ByteWriter out, Catalog catalog) {
        out.putByte(value == null ? 0 : 1);
        if (value != null) {
          present.write(value, out, catalog);
        }
      }

      @Override
      public @Nullable Object read(ByteReader in, Catalog catalog) {
        try {
          return in.getByte() == 0 ? null : present.read(in, catalog);
        } catch (DatabaseException e) {
          throw e;
        } catch (RuntimeException e) {
          throw in.corrupt("an invalid " + type.getTypeName() + " (" + e + ")");
        }
      }
    };
  }

  private Codec derive(Type type) {
    return switch (type) {
      case Class<?> raw -> ofClass(raw);
      case WildcardType wildcard -> derive(wildcard.getUpperBounds()[0]);
      case ParameterizedType generic -> ofGeneric(generic);
      default -> throw unsupported(type);
    };
  }

  private Codec ofGeneric(ParameterizedType type) {
    Type raw = type.getRawType();
    Type[] arguments = type.getActualTypeArguments();
    if (raw == List.class || raw == Collection.class) {
      return new CollectionCodec(of(arguments[0]), items -> Collections.unmodifiableList(items));
    } else if (raw == Set.class) {
      return new CollectionCodec(of(arguments[0]), LinkedHashSet::new);
    } else if (raw == Map.class) {
      return new MapCodec(of(arguments[0]), of(arguments[1]));
    }
    throw unsupported(type);
  }

  private Codec ofClass(Class<?> type) {
    if (ScalarCodecs.of(type) instanceof Codec scalar) {
      return scalar;
    } else if (surrogates.get(type) instanceof Surrogate<?, ?> surrogate) {
      return surrogate.codec(of(surrogate.form()));
    } else if (type == ColumnVector.class) {
      return new ColumnVectorCodec(of(DataType.class));
    } else if (type == TableDefinition.class) {
      return new TableCodec(new RecordCodec(type, this));
    } else if (type == TextIndexDefinition.class) {
      return new TextIndexCodec(new RecordCodec(type, this));
    } else if (type.isArray()) {
      Class<?> element = type.getComponentType();
      return new CollectionCodec(
          of(element), items -> items.toArray((Object[]) Array.newInstance(element, 0)));
    } else if (type.isRecord()) {
      return new RecordCodec(type, this);
    } else if (type.isSealed()) {
      return new SealedCodec(type, this);
    }
    throw unsupported(type);
  }

  private static IllegalArgumentException unsupported(Type type) {
    return new IllegalArgumentException("no encoding for " + type.getTypeName());
  }
}
