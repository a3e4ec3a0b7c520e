/** A database for each test of a Spring or Spring Boot application. */
@NullMarked
package io.phenixdb.junit.spring;

import org.jspecify.annotations.NullMarked;
