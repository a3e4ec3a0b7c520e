/**
 * PhenixDB for Hibernate ORM 7: the {@linkplain io.phenixdb.hibernate.PhenixDialect dialect},
 * detected automatically when this library is on the class path, with VECTOR columns and distance
 * functions.
 */
@NullMarked
package io.phenixdb.hibernate;

import org.jspecify.annotations.NullMarked;
