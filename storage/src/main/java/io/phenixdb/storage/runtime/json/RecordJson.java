package io.phenixdb.storage.runtime.json;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.WireNames;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records as JSON objects: one member a component, in order, by its name; null components are left
 * out. Components are text, numbers, booleans, enums (by name), lists, maps from text to text,
 * records, and sealed interfaces of records (with a member {@code "is"} that holds the record's
 * tag). A member that is absent reads as null, 0, false, or an empty list or map, so that
 * components can be added; a renamed one needs a {@code WireName}. Stateless.
 */
public final class RecordJson {
  private static final String KIND = "is";

  /** Reflection is slow, and each opening and checkpoint converts a manifest. */
  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return Shape.of(type);
        }
      };

  private record Member(String name, Type type, Method accessor, boolean nullable) {}

  private record Shape(List<Member> members, Constructor<?> constructor) {
    static Shape of(Class<?> type) {
      List<Member> members = new ArrayList<>();
      List<Class<?>> types = new ArrayList<>();
      for (RecordComponent component : type.getRecordComponents()) {
        component.getAccessor().setAccessible(true);
        members.add(
            new Member(
                WireNames.of(component),
                component.getGenericType(),
                component.getAccessor(),
                component.getAnnotatedType().isAnnotationPresent(Nullable.class)));
        types.add(component.getType());
      }
      try {
        Constructor<?> constructor = type.getDeclaredConstructor(types.toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return new Shape(List.copyOf(members), constructor);
      } catch (NoSuchMethodException e) {
        throw new IllegalStateException("cannot construct " + type, e);
      }
    }
  }

  private RecordJson() {}

  /** The JSON value of a record. */
  public static Map<String, Object> toJson(Record value) {
    return toJson(value, value.getClass());
  }

  private static Map<String, Object> toJson(Record value, Class<?> declared) {
    Map<String, Object> json = new LinkedHashMap<>();
    if (declared.isInterface()) {
      json.put(KIND, WireNames.of(value.getClass()));
    }
    for (Member component : SHAPES.get(value.getClass()).members()) {
      Object member = get(value, component);
      if (member != null) {
        json.put(component.name(), valueToJson(member, component.type()));
      }
    }
    return json;
  }

  private static @Nullable Object get(Record value, Member component) {
    try {
      return component.accessor().invoke(value);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("cannot read " + component, e);
    }
  }

  private static Object valueToJson(Object value, Type declared) {
    return switch (value) {
      case String text -> text;
      case Boolean flag -> flag;
      case Integer number -> (long) number;
      case Long number -> number;
      case Enum<?> constant -> WireNames.of(constant);
      case Record nested -> toJson(nested, raw(declared));
      case List<?> list -> {
        Type element = argument(declared, 0);
        List<Object> items = new ArrayList<>();
        list.forEach(item -> items.add(valueToJson(item, element)));
        yield items;
      }
      case Map<?, ?> map -> {
        Map<String, Object> members = new LinkedHashMap<>();
        new java.util.TreeMap<>(map)
            .forEach((key, item) -> members.put((String) key, (String) item));
        yield members;
      }
      default -> throw new IllegalArgumentException("no JSON for " + value.getClass());
    };
  }

  private static Class<?> raw(Type type) {
    return type instanceof ParameterizedType parameterized
        ? (Class<?>) parameterized.getRawType()
        : (Class<?>) type;
  }

  private static Type argument(Type type, int index) {
    return ((ParameterizedType) type).getActualTypeArguments()[index];
  }

  /**
   * The record of a JSON value.
   *
   * @param type a record, or a sealed interface of records
   * @param source the file, for messages
   * @throws DatabaseException XX001 when the value does not fit
   */
  public static <T> T fromJson(@Nullable Object json, Class<T> type, String source) {
    try {
      return type.cast(Objects.requireNonNull(fromValue(json, type, source)));
    } catch (ClassCastException | NullPointerException | IllegalArgumentException e) {
      throw misfit(source, type, e);
    }
  }

  private static DatabaseException misfit(String source, Type type, @Nullable Exception cause) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        source + " does not hold a valid " + raw(type).getSimpleName(),
        cause);
  }

  private static @Nullable Object fromValue(@Nullable Object json, Type type, String source) {
    Class<?> raw = raw(type);
    if (raw == boolean.class) {
      return json != null && (Boolean) json;
    } else if (raw == int.class || raw == Integer.class) {
      return json == null ? 0 : Math.toIntExact((Long) json);
    } else if (raw == long.class || raw == Long.class) {
      return json == null ? 0L : (Long) json;
    } else if (raw == List.class) {
      List<Object> items = new ArrayList<>();
      if (json != null) {
        for (Object item : (List<?>) json) {
          Object value = fromValue(item, argument(type, 0), source);
          if (value == null) {
            throw misfit(source, type, null);
          }
          items.add(value);
        }
      }
      return items;
    } else if (raw == Map.class) {
      return json == null ? Map.of() : json;
    } else if (json == null) {
      return null;
    } else if (raw == String.class) {
      return json;
    } else if (raw.isEnum()) {
      for (Object constant : raw.getEnumConstants()) {
        if (WireNames.of((Enum<?>) constant).equals(json)) {
          return constant;
        }
      }
      throw misfit(source, type, null);
    }
    return construct((Map<?, ?>) json, raw, source);
  }

  private static Object construct(Map<?, ?> json, Class<?> declared, String source) {
    Class<?> type = declared;
    if (declared.isSealed()) {
      type = null;
      for (Class<?> candidate : declared.getPermittedSubclasses()) {
        if (WireNames.of(candidate).equals(json.get(KIND))) {
          type = candidate;
        }
      }
    }
    if (type == null || !type.isRecord()) {
      throw misfit(source, declared, null);
    }
    Shape shape = SHAPES.get(type);
    Object[] values = new Object[shape.members().size()];
    for (int i = 0; i < values.length; i++) {
      Member component = shape.members().get(i);
      values[i] = fromValue(json.get(component.name()), component.type(), source);
      if (values[i] == null && !component.nullable()) {
        throw misfit(source, type, null);
      }
    }
    try {
      return shape.constructor().newInstance(values);
    } catch (InvocationTargetException e) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          source + " does not hold a valid " + type.getSimpleName() + ": " + e.getCause(),
          e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot construct " + type, e);
    }
  }
}
