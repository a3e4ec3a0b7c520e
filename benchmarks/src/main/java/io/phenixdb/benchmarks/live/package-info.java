/** {@code ./phenix bench live}: schema changes of a large table while clients write to it. */
@NullMarked
package io.phenixdb.benchmarks.live;

import org.jspecify.annotations.NullMarked;
