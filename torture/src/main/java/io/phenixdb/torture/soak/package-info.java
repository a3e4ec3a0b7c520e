/**
 * The soak test: a multi-tenant application uses many features at once for a long time, without
 * faults. It checks its invariants throughout, and records whether the server stays fast and
 * bounded.
 */
@NullMarked
package io.phenixdb.torture.soak;

import org.jspecify.annotations.NullMarked;
