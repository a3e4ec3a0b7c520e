/** Advisory locks: locks on numbers whose meaning applications agree on. */
@NullMarked
package io.phenixdb.executor.lock;

import org.jspecify.annotations.NullMarked;
