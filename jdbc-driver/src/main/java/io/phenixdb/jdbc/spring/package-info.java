/**
 * What Spring Boot loads through {@code META-INF/spring.factories}. No other class refers to it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.jdbc.spring;

import org.jspecify.annotations.NullMarked;
