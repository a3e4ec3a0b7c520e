package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.value.MutableValues;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A call of a JDBC method that can be repeated on the objects of either database. */
final class Call {
  private static final Object[] NO_ARGUMENTS = {};

  private final Method method;
  private final @Nullable Object[] arguments;

  Call(Method method, @Nullable Object @Nullable [] arguments) {
    this.method = method;
    this.arguments = arguments == null ? NO_ARGUMENTS : arguments;
  }

  /** Makes a dynamic proxy of one interface. */
  static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(Call.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  String name() {
    return method.getName();
  }

  Method method() {
    return method;
  }

  int argumentCount() {
    return arguments.length;
  }

  @Nullable Object argument(int index) {
    return arguments[index];
  }

  /** An argument that must not be null. */
  <T> T argument(int index, Class<T> type) throws SQLException {
    Object argument = arguments[index];
    if (argument == null) {
      throw SqlErrors.of("22004", "argument " + (index + 1) + " of " + name() + " is null");
    }
    return type.cast(argument);
  }

  /** The same call with one argument replaced. */
  Call with(int index, @Nullable Object argument) {
    @Nullable Object[] changed = arguments.clone();
    changed[index] = argument;
    return new Call(method, changed);
  }

  /** The same call with copies of its mutable arguments. */
  Call detached() {
    return new Call(method, MutableValues.copyAll(arguments));
  }

  /** Calls the method on a target, and throws what it throws. */
  @Nullable Object on(Object target) throws SQLException {
    try {
      return method.invoke(target, arguments);
    } catch (IllegalAccessException e) {
      throw new LinkageError("JDBC's methods are public", e);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw failure;
      } else if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      } else if (e.getCause() instanceof AbstractMethodError) {
        throw SqlErrors.unsupported(name());
      } else if (e.getCause() instanceof Error failure) {
        throw failure;
      }
      throw SqlErrors.of("XX000", name() + " failed", e.getCause());
    }
  }

  /** Whether {@link #onProxy} answers it: a method of Object, or the unwrapping of the proxy. */
  boolean concerns(Object proxy) {
    return method.getDeclaringClass() == Object.class
        || (method.getDeclaringClass() == Wrapper.class
            && arguments[0] instanceof Class<?> wanted
            && wanted.isInstance(proxy));
  }

  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  Object onProxy(Object proxy) {
    return switch (name()) {
      case "equals" -> proxy == arguments[0];
      case "hashCode" -> System.identityHashCode(proxy);
      case "isWrapperFor" -> true;
      case "unwrap" -> proxy;
      default -> "rollout " + proxy.getClass().getInterfaces()[0].getSimpleName();
    };
  }

  @Override
  public String toString() {
    return name() + Arrays.deepToString(arguments);
  }
}
