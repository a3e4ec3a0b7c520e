/** A network between local server processes that can be cut and delayed. */
@NullMarked
package io.phenixdb.sqltests.network;

import org.jspecify.annotations.NullMarked;
