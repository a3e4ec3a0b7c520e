package io.phenixdb.cluster;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.function.ThrowingSupplier;

/** Stands between an interface and its callers, to inject faults. */
interface Interceptor {
  /** Returns the result of a call. It may replace arguments before it asks the target. */
  Object call(String method, Object[] arguments, ThrowingSupplier<Object> target) throws Throwable;

  /** A proxy whose calls go through an interceptor. */
  static <T> T intercept(Class<T> type, T target, Interceptor interceptor) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          try {
            return interceptor.call(
                method.getName(), arguments, () -> method.invoke(target, arguments));
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
