package io.phenixdb.storage.rpc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.wire.Codecs;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The interfaces that can be called remotely, and the encoding of their values. Thread-safe. */
public final class Protocol {
  private final Codecs codecs;
  private final Map<Class<?>, ByReference<?, ?>> references = new HashMap<>();
  private final Map<Method, Integer> ids = new HashMap<>();
  private final Map<Integer, Method> methods = new HashMap<>();

  /** A protocol in which all other types travel by value. */
  public Protocol(Codecs codecs, List<ByReference<?, ?>> byReference) {
    this.codecs = codecs;
    for (ByReference<?, ?> reference : byReference) {
      references.put(reference.type(), reference);
      Arrays.stream(reference.remote().getMethods())
          .filter(method -> !Modifier.isStatic(method.getModifiers()))
          .forEach(this::register);
    }
  }

  private void register(Method method) {
    String signature =
        method.getDeclaringClass().getSimpleName()
            + "."
            + method.getName()
            + Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(",", "(", ")"));
    method.setAccessible(true);
    ids.put(method, signature.hashCode());
    if (methods.put(signature.hashCode(), method) instanceof Method other
        && !other.equals(method)) {
      throw new IllegalArgumentException(method + " and " + other + " have the same id");
    }
  }

  Codecs codecs() {
    return codecs;
  }

  @Nullable ByReference<?, ?> reference(Class<?> type) {
    return references.get(type);
  }

  int id(Method method) {
    return requireNonNull(ids.get(method));
  }

  Method method(int id) {
    Method method = methods.get(id);
    if (method == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a node has received the unknown request " + id + "; run the same release on all nodes");
    }
    return method;
  }
}
