/**
 * What Spring Boot loads through {@code META-INF/spring.factories}. No other class refers to it.
 */
@NullMarked
package io.phenixdb.jdbc.spring;

import org.jspecify.annotations.NullMarked;
