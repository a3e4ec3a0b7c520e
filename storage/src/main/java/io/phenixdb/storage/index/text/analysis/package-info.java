/**
 * What happens to a text before and after it is tokenized: markup is skipped, letters are
 * normalized, and further terms are derived from the words. Strings enter and leave.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.text.analysis;

import org.jspecify.annotations.NullMarked;
