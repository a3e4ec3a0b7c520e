package io.phenixdb.cluster.rpc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.Pipelined;
import io.phenixdb.storage.runtime.protocol.Since;
import io.phenixdb.storage.shard.wire.Codecs;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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

  /** Filled at a method's first call. */
  private final Map<Integer, RemoteMethod> described = new ConcurrentHashMap<>();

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

  RemoteMethod method(Method method) {
    return method(requireNonNull(ids.get(method), () -> method + " has no @MethodId"));
  }

  RemoteMethod method(int id) {
    return described.get(id) instanceof RemoteMethod known
        ? known
        : described.computeIfAbsent(id, this::describe);
  }

  private RemoteMethod describe(int id) {
    Method method = methods.get(id);
    if (method == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a node has received the unknown request " + id + "; run the same release on all nodes");
    }
    return new RemoteMethod(
        method,
        id,
        method.getAnnotation(Since.class) instanceof Since since ? since.value() : 0,
        method.isAnnotationPresent(Pipelined.class),
        Arrays.stream(method.getParameters())
            .map(each -> passing(each.getType(), each.getParameterizedType()))
            .toList(),
        passing(method.getReturnType(), method.getGenericReturnType()));
  }

  private RemoteMethod.Passing passing(Class<?> raw, Type type) {
    if (references.get(raw) instanceof ByReference<?, ?> reference) {
      return new RemoteMethod.Reference(reference);
    } else if (raw == CompletableFuture.class) {
      return RemoteMethod.Empty.SIGNAL;
    }
    return raw == void.class ? RemoteMethod.Empty.VOID : new RemoteMethod.Value(codecs.of(type));
  }
}
