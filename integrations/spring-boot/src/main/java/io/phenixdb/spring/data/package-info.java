/** Vectors in Spring Data JDBC. */
@NullMarked
package io.phenixdb.spring.data;

import org.jspecify.annotations.NullMarked;
