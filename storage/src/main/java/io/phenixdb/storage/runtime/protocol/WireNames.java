package io.phenixdb.storage.runtime.protocol;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;

/** Finds the {@link WireName} of a declaration, or else its Java name. Stateless. */
public final class WireNames {
  private WireNames() {}

  /** The tag of a service or a subtype. */
  public static String of(Class<?> type) {
    return declared(type, type.getSimpleName());
  }

  /** The name of a JSON member. */
  public static String of(RecordComponent component) {
    return declared(component, component.getName());
  }

  /** The tag of an enum constant. */
  public static String of(Enum<?> constant) {
    try {
      return declared(
          constant.getDeclaringClass().getDeclaredField(constant.name()), constant.name());
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(constant + " has no field", e);
    }
  }

  private static String declared(AnnotatedElement element, String javaName) {
    return element.getAnnotation(WireName.class) instanceof WireName name ? name.value() : javaName;
  }
}
