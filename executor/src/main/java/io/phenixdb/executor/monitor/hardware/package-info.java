/**
 * What the machine offers, and the settings that pin threads to cores and lock memory. It reads
 * Linux's {@code /sys} and {@code /proc}; on other systems it knows less and the settings fall
 * back.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.monitor.hardware;

import org.jspecify.annotations.NullMarked;
