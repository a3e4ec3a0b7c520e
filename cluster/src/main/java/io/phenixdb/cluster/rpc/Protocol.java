package io.phenixdb.cluster.rpc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.shard.wire.Codecs;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The interfaces that can be called remotely, and the encoding of their values. Thread-safe. */
public final class Protocol {
  /** The ids of the methods that cannot carry a {@link MethodId}. */
  private static final Map<Class<?>, Map<String, Integer>> JDK_IDS =
      Map.of(
          LongConsumer.class,
          Map.of("accept", -468187447, "andThen", 1301140455),
          LongSupplier.class,
          Map.of("getAsLong", 442125407));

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
    Integer id = declaredId(method);
    if (id == null) {
      return;
    }
    method.setAccessible(true);
    ids.put(method, id);
    if (methods.put(id, method) instanceof Method other && !other.equals(method)) {
      throw new IllegalArgumentException(method + " and " + other + " have the same id");
    }
  }

  private static @Nullable Integer declaredId(Method method) {
    if (method.getAnnotation(MethodId.class) instanceof MethodId id) {
      return id.value();
    }
    return JDK_IDS.getOrDefault(method.getDeclaringClass(), Map.of()).get(method.getName());
  }

  Codecs codecs() {
    return codecs;
  }

  @Nullable ByReference<?, ?> reference(Class<?> type) {
    return references.get(type);
  }

  int id(Method method) {
    return requireNonNull(ids.get(method), () -> method + " has no @MethodId");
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
