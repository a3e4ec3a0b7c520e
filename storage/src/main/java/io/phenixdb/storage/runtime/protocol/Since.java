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
  /** The revision of the protocol that this code speaks. Release 7e9813f1 speaks revision 0. */
  int CURRENT = 6;

  /** The first revision that has the method. */
  int value();
}
