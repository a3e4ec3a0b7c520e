/** Several databases in one process: where they are kept, and what they share. */
@NullMarked
package io.phenixdb.executor.server;

import org.jspecify.annotations.NullMarked;
