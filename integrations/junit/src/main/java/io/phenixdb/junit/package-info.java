/**
 * A database for each JUnit test: a template is migrated once, and each test gets a branch of it.
 */
@NullMarked
package io.phenixdb.junit;

import org.jspecify.annotations.NullMarked;
