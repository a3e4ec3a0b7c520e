"""Django: a test database, the migrations of its own applications, queries and a flush."""
import os
import django
from django.conf import settings
from django.core.management import call_command

database = {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}
applications = ["django.contrib.auth", "django.contrib.contenttypes", "django.contrib.sessions"]
settings.configure(DATABASES={"default": database}, INSTALLED_APPS=applications, USE_TZ=True)
django.setup()

from django.contrib.auth.models import Group, User
from django.db import connection
from django.db.models import Count

print(connection.creation.create_test_db(verbosity=0, autoclobber=True).startswith("test_"))
User.objects.create(username="ann").groups.add(Group.objects.create(name="staff"))
print([(user.username, user.n) for user in User.objects.annotate(n=Count("groups"))])
connection.check_constraints()
call_command("flush", interactive=False, verbosity=0)
call_command("migrate", "auth", "zero", verbosity=0)
print(connection.introspection.table_names())
connection.creation.destroy_test_db(os.environ["PGDATABASE"], verbosity=0)
