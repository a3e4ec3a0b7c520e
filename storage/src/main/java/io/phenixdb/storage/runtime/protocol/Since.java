package io.phenixdb.storage.runtime.protocol;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a default method of a public interface that older nodes lack. Instead of calling such a
 * node, the proxy runs the default body, which uses older methods.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Since {
  /** The revision of the protocol that this code speaks. */
  int CURRENT = 6;

  /** The revision of the previous release, 0.5.0. Older nodes are refused. */
  int OLDEST = 5;

  /** The first revision that has the method. */
  int value();
}
