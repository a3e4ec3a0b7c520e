/**
 * Tenant isolation: a database that tenants share under row security must answer each of them as a
 * database that holds only that tenant's rows.
 */
@NullMarked
package io.phenixdb.torture.tenants;

import org.jspecify.annotations.NullMarked;
