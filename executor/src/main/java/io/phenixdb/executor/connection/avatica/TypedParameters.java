package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.connection.DeferredStatement;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.jdbc.value.TypedText;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a statement again with the types that its {@link TypedText} values declare. Confined to
 * the session.
 */
final class TypedParameters implements AutoCloseable {
  private final Session session;
  private final Preparation how;
  private final PreparedStatement untyped;
  private Map<Integer, DataType> types = Map.of();
  private @Nullable PreparedStatement typed;

  TypedParameters(Session session, PreparedStatement untyped, Preparation how) {
    this.session = session;
    this.untyped = untyped;
    this.how = how;
  }

  /** Whether one of some values is a typed text. */
  static boolean anyIn(List<? extends @Nullable Object> values) {
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i) instanceof TypedText) {
        return true;
      }
    }
    return false;
  }

  /** The values with a string for each typed text. */
  static List<@Nullable Object> plain(List<? extends @Nullable Object> values) {
    List<@Nullable Object> plain = new ArrayList<>(values);
    plain.replaceAll(value -> value instanceof TypedText text ? text.text() : value);
    return plain;
  }

  /** The statement for some sets of values. It is valid until the next call. */
  PreparedStatement statementFor(List<? extends List<? extends @Nullable Object>> sets) {
    Map<Integer, DataType> wanted = new HashMap<>();
    for (List<? extends @Nullable Object> values : sets) {
      for (int i = 0; i < values.size(); i++) {
        if (values.get(i) instanceof TypedText text
            && builtIn(text.type()) instanceof DataType type) {
          wanted.put(i, type);
        }
      }
    }
    if (wanted.isEmpty()) {
      return untyped;
    }
    if (typed == null || !wanted.equals(types)) {
      PreparedStatement next =
          DeferredStatement.prepare(
              session,
              untyped.sql(),
              new Preparation(false, how.generatedKeys(), wanted, how.timeoutMillis()));
      close();
      typed = next;
      types = wanted;
    }
    return typed;
  }

  /** Null for a user-defined type, which the statement has to infer. */
  private static @Nullable DataType builtIn(String name) {
    boolean array = name.startsWith("_");
    PostgresType type = PostgresType.named(array ? name.substring(1) : name);
    return type == null || type.isReference()
        ? null
        : array ? DataType.array(type.columnType()) : type.columnType();
  }

  @Override
  public void close() {
    if (typed != null) {
      typed.close();
    }
  }
}
