package io.phenixdb.jdbc.encryption;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Stands before a JDBC object, and passes on the calls that a subclass does not answer. */
abstract class Interceptor implements InvocationHandler {
  private final Object target;

  Interceptor(Object target) {
    this.target = target;
  }

  /** The object that the application gets. */
  final <T> T as(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(Interceptor.class.getClassLoader(), new Class<?>[] {type}, this));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public final @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
      throws Throwable {
    Object[] arguments = given == null ? new Object[0] : given;
    if (method.getName().equals("equals")) {
      return proxy == arguments[0];
    }
    if (method.getName().equals("unwrap") && ((Class<?>) arguments[0]).isInstance(proxy)) {
      return proxy;
    }
    return intercept(proxy, method, arguments);
  }

  abstract @Nullable Object intercept(Object proxy, Method method, Object[] arguments)
      throws Throwable;

  final @Nullable Object pass(Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
