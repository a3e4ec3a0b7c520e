/** Selects test classes, runs them in worker JVMs and reports results and costs. */
@NullMarked
package io.phenixdb.tools.run;

import org.jspecify.annotations.NullMarked;
