/**
 * Random programs of triggers, routines, colliding names and schema changes. PostgreSQL judges each
 * statement and the contents of all tables after it. The database is reached only through JDBC.
 */
package io.phenixdb.tests.program;
