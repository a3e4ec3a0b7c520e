/** Liquibase changes an embedded database and one behind a server. */
package io.phenixdb.liquibase;
