package io.phenixdb.storage.runtime.protocol;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The tag of a service, a subtype of a sealed type, an enum constant or a JSON member in messages
 * and files. It is never changed or reused.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD, ElementType.RECORD_COMPONENT})
public @interface WireName {
  /** Unique among the alternatives. */
  String value();
}
