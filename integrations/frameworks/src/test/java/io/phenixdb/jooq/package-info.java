/** jOOQ over an embedded database and one behind a server. */
package io.phenixdb.jooq;
