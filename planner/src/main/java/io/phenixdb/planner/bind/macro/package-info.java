/** What the expansions of syntax into queries have in common. */
@NullMarked
package io.phenixdb.planner.bind.macro;

import org.jspecify.annotations.NullMarked;
