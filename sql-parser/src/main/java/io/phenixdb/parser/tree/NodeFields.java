package io.phenixdb.parser.tree;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Reads and copies a {@link SyntaxNode} by its fields, in the order of their declaration. The
 * components of a {@link NodePart} count as its fields. Stateless.
 */
final class NodeFields {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> fields = new ArrayList<>(List.of(type.getDeclaredFields()));
          fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
          fields.forEach(field -> field.setAccessible(true));
          return List.copyOf(fields);
        }
      };

  private NodeFields() {}

  /** The values of the fields of type {@link SqlNode}, or of those of other types. */
  static <T> List<@Nullable T> values(Object owner, Class<T> type) {
    List<@Nullable T> values = new ArrayList<>();
    for (Field field : FIELDS.get(owner.getClass())) {
      Object value = value(field, owner);
      if (value instanceof NodePart) {
        values.addAll(values(value, type));
      } else if (isChild(field) == (type == SqlNode.class)) {
        values.add(type.cast(value));
      }
    }
    return values;
  }

  /** Calls the constructor that takes a position, unless that is null, and then all fields. */
  static Object copy(
      Object owner, @Nullable SqlParserPos position, Iterator<@Nullable SqlNode> children) {
    List<@Nullable Object> arguments = new ArrayList<>();
    if (position != null) {
      arguments.add(position);
    }
    for (Field field : FIELDS.get(owner.getClass())) {
      Object value = isChild(field) ? children.next() : value(field, owner);
      arguments.add(value instanceof NodePart ? copy(value, null, children) : value);
    }
    try {
      Constructor<?> constructor =
          Stream.of(owner.getClass().getDeclaredConstructors())
              .filter(each -> each.getParameterCount() == arguments.size())
              .findFirst()
              .orElseThrow();
      constructor.setAccessible(true);
      return constructor.newInstance(arguments.toArray());
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException refusal
          ? refusal
          : new IllegalStateException("cannot copy " + owner.getClass(), e);
    }
  }

  private static boolean isChild(Field field) {
    return SqlNode.class.isAssignableFrom(field.getType());
  }

  private static @Nullable Object value(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }
}
