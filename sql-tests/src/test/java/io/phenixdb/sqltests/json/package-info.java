/** Model tests of JSONB: its path columns and its edits. */
@NullMarked
package io.phenixdb.sqltests.json;

import org.jspecify.annotations.NullMarked;
