package io.phenixdb.planner.optimizer.estimate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.calcite.rel.metadata.BuiltInMetadata;
import org.apache.calcite.rel.metadata.MetadataHandler;
import org.apache.calcite.rel.metadata.MetadataHandlerProvider;
import org.jspecify.annotations.Nullable;

/**
 * Calcite's own answers to questions about plans, reached by reflection. Calcite would generate and
 * compile a class for each kind of question, which the first query of a process would wait for.
 * Thread-safe.
 */
final class MetadataHandlers implements MetadataHandlerProvider, InvocationHandler {
  static final MetadataHandlers INSTANCE = new MetadataHandlers();

  private final Map<Method, MetadataQuestion> questions = new ConcurrentHashMap<>();

  /** One object is the handler of every kind, for each class of proxies is generated too. */
  private final Object handler =
      Proxy.newProxyInstance(MetadataHandler.class.getClassLoader(), kinds(), this);

  private MetadataHandlers() {}

  private static Class<?>[] kinds() {
    return Arrays.stream(BuiltInMetadata.class.getClasses())
        .flatMap(metadata -> Arrays.stream(metadata.getDeclaredClasses()))
        .filter(MetadataHandler.class::isAssignableFrom)
        .toArray(Class<?>[]::new);
  }

  @Override
  public <H extends MetadataHandler<?>> H handler(Class<H> kind) {
    return kind.cast(handler);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
      throws Throwable {
    if (method.getDeclaringClass() == Object.class) {
      return method.invoke(this, arguments);
    }
    return questions.computeIfAbsent(method, MetadataQuestion::new).answer(arguments);
  }
}
