"""Django applies twenty migrations while the deployed version serves requests without retries."""
import os
import random
import threading
from concurrent.futures import ThreadPoolExecutor

import django
from django.conf import settings

database = {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}
settings.configure(DATABASES={"default": database}, USE_TZ=True)
django.setup()

from django.contrib.postgres.operations import AddConstraintNotValid, AddIndexConcurrently, ValidateConstraint
from django.db import connection, migrations, models, transaction
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.state import ProjectState
from django.db.models import F, Q, Sum
from django.db.models.functions import Lower

ITEMS = 2000
CLIENTS = 4
REQUESTS_BETWEEN_MIGRATIONS = 12


def key():
    return "id", models.AutoField(primary_key=True)


def link(model, **options):
    return models.ForeignKey("shop." + model, models.CASCADE, **options)


def backfill(apps, editor):
    apps.get_model("shop", "Item").objects.update(colour="red")


INITIAL = [
    migrations.CreateModel("Item", [key(), ("name", models.CharField(max_length=20, null=True)), ("sold", models.IntegerField())]),
    migrations.CreateModel("Sale", [key(), ("item", link("Item"))]),
]
LATER = [
    [migrations.AddField("Item", "colour", models.TextField(null=True)), migrations.RunPython(backfill)],
    [migrations.AddField("Sale", "quantity", models.IntegerField(db_default=1))],
    [migrations.AlterField("Item", "name", models.CharField(max_length=80, null=True))],
    [migrations.AlterField("Item", "name", models.CharField(max_length=80))],
    [migrations.AlterField("Item", "name", models.CharField(max_length=80, unique=True))],
    [migrations.AlterField("Item", "sold", models.BigIntegerField())],
    [migrations.AddIndex("Item", models.Index(fields=["sold"], name="by_sold"))],
    [migrations.AddIndex("Item", models.Index(Lower("name"), name="by_name"))],
    [AddIndexConcurrently("Sale", models.Index(fields=["item"], condition=Q(quantity__gt=1), name="large"))],
    [migrations.AddConstraint("Item", models.CheckConstraint(condition=Q(sold__gte=0), name="counted"))],
    [AddConstraintNotValid("Sale", models.CheckConstraint(condition=Q(quantity__gt=0), name="some"))],
    [ValidateConstraint("Sale", "some")],
    [migrations.CreateModel("Maker", [key()])],
    [migrations.AddField("Item", "maker", link("Maker", null=True))],
    [migrations.AddField("Maker", "copies", models.ManyToManyField("shop.Item", related_name="+"))],
    [migrations.AddField("Item", "twice", models.GeneratedField(expression=F("sold") * 2, output_field=models.BigIntegerField(), db_persist=True))],
    [migrations.RenameField("Item", "colour", "shade")],
    [migrations.AlterModelTableComment("Item", "for sale")],
    [migrations.RemoveIndex("Item", "by_sold")],
    [migrations.RemoveField("Item", "shade")],
]


def migrate(state, number, operations):
    migration = migrations.Migration(f"{number:04}", "shop")
    migration.operations = operations
    migration.atomic = not isinstance(operations[0], AddIndexConcurrently)
    return MigrationExecutor(connection).apply_migration(state.clone(), migration)


def serve(seed):
    """Returns the number of sales."""
    choices = random.Random(seed)
    sales = 0
    while not stopped.is_set():
        try:
            with transaction.atomic():
                item = Item.objects.select_for_update().get(id=choices.randint(1, ITEMS))
                item.sold += 1
                item.save()
                Sale.objects.create(item=item)
            sales += 1
        except Exception as error:
            errors.add(str(error))
        with served:
            served.notify()
    connection.close()
    return sales


state = migrate(ProjectState(), 0, INITIAL)
Item, Sale = (state.apps.get_model("shop", name) for name in ("Item", "Sale"))
Item.objects.bulk_create([Item(name=f"Item {n}", sold=0) for n in range(ITEMS)], batch_size=100)
stopped, served, errors = threading.Event(), threading.Condition(), set()
with ThreadPoolExecutor(CLIENTS) as pool:
    counts = pool.map(serve, range(CLIENTS))
    try:
        for number, operations in enumerate(LATER, 1):
            with served:
                for _ in range(REQUESTS_BETWEEN_MIGRATIONS):
                    served.wait()
            state = migrate(state, number, operations)
    finally:
        stopped.set()
twice = state.apps.get_model("shop", "Item").objects.aggregate(n=Sum("twice"))["n"]
print(len(LATER), sorted(errors), sum(counts) == Sale.objects.count() == twice / 2)
