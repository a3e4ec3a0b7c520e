"""SQLAlchemy on psycopg 3, or on the driver that the argument names: DDL, queries, reflection."""
import sys
import uuid
import sqlalchemy as sa

driver = sys.argv[1] if len(sys.argv) > 1 else "psycopg"
engine = sa.create_engine(f"postgresql+{driver}://")
schema = sa.MetaData()
author = sa.Table("author", schema, sa.Column("id", sa.Uuid, primary_key=True))
book = sa.Table(
    "book",
    schema,
    sa.Column("id", sa.Integer, primary_key=True),
    sa.Column("author", sa.ForeignKey("author.id"), index=True),
)
schema.create_all(engine)
with engine.begin() as db:
    db.execute(author.insert(), {"id": uuid.UUID(int=1)})
    db.execute(book.insert(), [{"author": uuid.UUID(int=1)}] * 3)
    print(db.scalars(sa.select(book.c.id).join(author).order_by(book.c.id).limit(2)).all())
found = sa.Table("book", sa.MetaData(), autoload_with=engine)
print([key.target_fullname for key in found.foreign_keys], [index.name for index in found.indexes])
schema.drop_all(engine)
