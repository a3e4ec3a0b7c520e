/** Vectors in Hibernate ORM: columns of {@code float[]}, and distance functions in HQL. */
@NullMarked
package io.phenixdb.hibernate;

import org.jspecify.annotations.NullMarked;
