package io.phenixdb.storage.runtime.protocol;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method whose remote call is not waited for, and travels with the next message. It returns
 * a future or nothing. If a void method fails, the conversation ends with its error.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Pipelined {}
