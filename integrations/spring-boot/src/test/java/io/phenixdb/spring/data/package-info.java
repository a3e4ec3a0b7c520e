/** Spring Data JDBC over an embedded database and one behind a server. */
package io.phenixdb.spring.data;
