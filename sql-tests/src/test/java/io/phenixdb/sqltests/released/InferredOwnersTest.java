package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.compiler.ConstantFolding;
import io.phenixdb.executor.file.copy.LocalFiles;
import io.phenixdb.planner.CalcitePlanner;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogContents;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InferredOwnersTest {
  private static final SecuredObject SCHEMA = SecuredObject.schema("s");
  private static final TypeDefinition DOMAIN =
      new TypeDefinition(
          1, new QualifiedName("s", "amount"), DataType.INTEGER, true, null, List.of(), null, 0);

  private CatalogVersion catalog = CatalogVersion.empty();

  InferredOwnersTest() {
    for (String role : List.of("ann", "bob", "keeper")) {
      apply(
          new CatalogChange.PutRole(new RoleDefinition(role, true, false, false, null, List.of())));
    }
    apply(new CatalogChange.CreateSchema("s"));
    apply(new CatalogChange.SetOwner(new ObjectOwner(SCHEMA, "keeper")));
    apply(new CatalogChange.PutType(DOMAIN));
  }

  private void apply(CatalogChange change) {
    catalog = catalog.apply(change, 1);
  }

  private static PrivilegeGrant create(String role) {
    return new PrivilegeGrant(role, Privilege.CREATE, SCHEMA, false, "");
  }

  private void createTable(long id, String owner) {
    Map<String, Object> column =
        RecordJson.toJson(
            new ColumnDefinition(1, "n", DataType.INTEGER, true, null, IdentityKind.NONE, 0, null));
    column.put("domainId", DOMAIN.id());
    apply(
        new CatalogChange.CreateTable(
            new TableDefinition(
                id,
                new QualifiedName("s", owner),
                List.of(RecordJson.fromJson(column, ColumnDefinition.class, "test")),
                null,
                List.of(),
                List.of(),
                List.of(),
                null,
                null)));
    apply(
        new CatalogChange.SetOwner(
            new ObjectOwner(SecuredObject.of(SecuredObject.Kind.TABLE, id), owner)));
  }

  private CatalogVersion upgraded() {
    Map<String, Object> json = RecordJson.toJson(catalog.contents());
    json.remove("allOwners");
    json.remove("migration");
    return CatalogVersion.of(RecordJson.fromJson(json, CatalogContents.class, "test"))
        .migrated(stored ->
            new CalcitePlanner(new LocalFiles(), new ConstantFolding(), null)
                .migrations(stored, null));
  }

  private static String owner(Catalog in) {
    return in.access().owner(DOMAIN.secured());
  }

  @Test
  void aTypeGoesToTheOwnerOfItsTablesIfThatRoleCouldChangeIt() {
    createTable(2, "ann");
    assertEquals("keeper", owner(upgraded()));
    apply(new CatalogChange.GrantPrivilege(create(AccessControl.PUBLIC)));
    assertEquals("ann", owner(upgraded()));
    assertEquals(AccessControl.NO_USER, owner(CatalogVersion.of(catalog.contents())));
    createTable(3, "bob");
    assertEquals("keeper", owner(upgraded()));
  }

  @Test
  void anUnusedTypeGoesToTheOnlyRoleThatMayCreate() {
    apply(new CatalogChange.GrantPrivilege(create("bob")));
    assertEquals("bob", owner(upgraded()));
  }
}
